package admin

import (
	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/fsm/settings"
	"coffer/store"
)

// legacyCheck is a safety check that could be off before version 7.
type legacyCheck struct {
	api string // empty if the check is not limited to one API
	// waits reports whether the check is off now, and applies once the upgrade is finalized.
	waits func(upgrade) bool
	text  string
}

const staffKeys = "A key that staff issue can only replace itself, and an older key that they may have seen needs an approver to move money."

// legacyChecks lists them in the order in which operators read them: first the shared ones, then those of each API.
var legacyChecks = []legacyCheck{
	{"", isNew, "A request that moves money, or that makes or limits a key or a card, is refused if it has an unknown field or query parameter."},
	{"", isNewInProduction, "Backup files are encrypted under the data key, unless a recipient is configured or you give --unencrypted."},
	{"", isNew, "The backup directory gets an encrypted copy of each archive file, and coffer archive stops while that copy cannot be written."},
	{"", isNew, "The copies that a bank connection keeps in COFFER_LINK_DIR are encrypted."},
	{"", isNew, "Each restore or recovery signs checkpoints under an origin of its own, for which auditors need this release."},
	{"", isNewInProduction, "The cluster refuses development mode and the sandbox for the books of production, whichever node asks."},
	{"", isNewInProduction, "Checkpoints, proofs and the length of the hash chain need a key or a token, unless COFFER_PUBLIC_CHAIN is 1."},
	{"", isNew, "A new webhook needs a key with the scope read, and stops when the key or person that set its URL loses access."},
	{"", isNew, "A period, an account, a wallet or a bank account cannot be closed while a request that needs it waits for approval."},
	{"", isNew, "The addenda of new NACHA batches have a full stop in place of the separators *, ~ and \\."},
	{"", switchedOff(settings.LegacyPauseExports), "After a restore or a recovery, no payout is exported until an operator runs coffer payment resume."},
	{"", belowLevel(5), "After a restore, a payout that may have been cancelled since the backup waits for a new decision."},
	{"", switchedOff(settings.LegacyPayoutsWithoutAddress), "A payout that lacks a required postal address or the payee's bank is left out of the bank file."},
	{"", switchedOff(settings.LegacyCheckPayouts), "A payout waits while a recall by the bank leaves its account short, and the line of a payout cannot be booked to its customer again."},
	{"", belowLevel(5), "A statement line cannot debit or refund the same payout a second time."},
	{"", recallsAreSpendable, "Money that the bank has recalled cannot be spent while the recall waits to be booked."},
	{"", belowLevel(6), "A credit is also withheld if the bank recalls it with a debit that is not marked as a reversal."},
	{"", belowLevel(6), "A deposit is not credited twice, by its statement line and by a posting or a manual entry."},
	{"", belowLevel(6), "A request with the amount null is refused, and no longer refunds or captures the full amount."},
	{"", belowLevel(5), "A request cannot be approved if its approval preview has changed since it was made."},
	{"", belowLevel(5), "Unclaimed money cannot be paid out of a wallet that staff have frozen."},
	{"", switchedOff(settings.LegacyStrictScreening), "A sanctions hold also blocks the party's asset accounts, and an older file cannot replace a sanctions list."},
	{"", switchedOff(settings.LegacySSOTwoFactors), "At single sign-on, a one-time code or a hardware key alone does not count as two factors."},
	{"", switchedOff(settings.LegacyStrictDualControl), "Under dual control, it takes two operators to import a bank file, dismiss a statement line, change a customer's account or limits, or shorten a sanctions list in small steps."},
	{"", belowLevel(5), "Under dual control, it takes two operators to add or demote a node."},
	{"", belowLevel(5), "Under dual control, it takes two operators to replace the address of a payee."},
	{"", belowLevel(5), "coffer status exits with 1 for every problem, also for one that raises no alarm."},

	{book.Platform, belowLevel(6), "A payout that overdraws a revenue or equity account needs an approval, also if it is queued already."},
	{book.Platform, belowLevel(6), "The field upTo cannot reduce one side of a currency exchange while the other side is booked in full."},
	{book.Platform, belowLevel(5), "An API key cannot unfreeze an account that staff have frozen."},
	{book.Platform, belowLevel(5), "Listing the events after one that a restore has lost returns an error, so that the application notices the loss."},
	{book.Platform, switchedOff(settings.LegacyStrictScopes), "An API key without the scope write can book at most the amount of a statement line, or of the payouts that the line belongs to."},
	{book.Platform, switchedOff(settings.LegacyDualControlKeys), "Under dual control, it takes two operators to create an API key that can write."},

	{identity.AEVION, belowLevel(6), "The limit per payment also applies to virtual cards and donations."},
	{identity.AEVION, belowLevel(5), "After a restore, unclaimed money cannot be paid out a second time."},
	{identity.AEVION, newDefault(settings.PrivateLedger.Setting), "Only the parties to a payment and staff with a financial role can read its amount and time (COFFER_PRIVATE_LEDGER)."},
	{identity.AEVION, newDefault(settings.StaffEntries.Setting), "Only a ledger-admin or the service key can append external entries to the hash chain (AEVION_STAFF_ENTRIES)."},
	{identity.AEVION, newDefault(settings.StripeLiveOnly.Setting), "Payments in Stripe's test mode are not credited to wallets, except in a sandbox (QPAYNET_STRIPE_LIVE_ONLY)."},

	{identity.Qash, isNewInProduction, staffKeys},
	{identity.Qash, isNew, "The payouts of a suspended partner wait until its suspension ends."},
	{identity.Qash, switchedOff(settings.LegacyQashCheckEntries), "A manual entry for a partner is refused if a recent bank statement has booked the same amount."},
	{identity.Qash, staffActAlone, "A key for a partner needs a second member of staff, except the first key of a partner without money."},

	{identity.VaultsPay, isNewInProduction, staffKeys},
	{identity.VaultsPay, isNew, "The transfers of a suspended app to other banks wait until its suspension ends."},
	{identity.VaultsPay, isNew, "A link to the card page ends with the credential that made it."},
	{identity.VaultsPay, staffActAlone, "The first credential cannot send money, and a member of staff approves bank entries, credit limits, disputes and credentials that can spend."},
	{identity.VaultsPay, newDefault(settings.StrangerKeys.Setting), "A node decrypts at most 30 session keys a minute for an IP address that sends no valid token (VAULTSPAY_RATE_LIMIT_NO_TOKEN)."},

	{identity.VirtuOZ, isNew, "Ether needs 96 confirmations in place of 32 if the signer does not say that its block is finalized."},
	{identity.VirtuOZ, switchedOff(settings.LegacyBranchAfterRestore), "After a restore, deposit addresses come from a new branch of the key, so that none is issued twice."},
	{identity.VirtuOZ, switchedOff(settings.LegacyRequireAccountKey), "Deposit addresses come only from an account-level extended public key (depth 3)."},
	{identity.VirtuOZ, belowLevel(5), "The people named in a Travel Rule record are screened against the sanctions lists."},
	{identity.VirtuOZ, staffActAlone, "An administrator cannot give a staff role alone, even as the only administrator."},
	{identity.VirtuOZ, staffActAlone, "It takes two officers to decide a dispute, however small the contract."},
	{identity.VirtuOZ, staffActAlone, "It takes two members of staff to reverse a deposit or to mark a payout as paid."},

	{identity.MyPayVerse, isNewInProduction, staffKeys},
	{identity.MyPayVerse, isNew, "On Ethereum, a transaction needs 96 confirmations in place of 32 if the RPC node names no finalized block."},
	{identity.MyPayVerse, newDefault(settings.MyPayVerseMFA.Setting), "Administrators, and those who manage or approve for a customer, need a login with a second factor (MYPAYVERSE_REQUIRE_MFA)."},
	{identity.MyPayVerse, newDefault(settings.MyPayVerseIndependent.Setting), "Two users cannot approve each other's requests if one of them alone gave the other their role (MYPAYVERSE_INDEPENDENT_APPROVAL)."},
	{identity.MyPayVerse, staffActAlone, "An administrator needs a second person to pay out a customer's tokens, also through accounts and keys that they have let in."},
	{identity.MyPayVerse, belowLevel(5), "It takes two administrators to pay out the tokens of a customer whose users are all suspended, deleted or removed."},
}

// waitingChecks lists the safety checks that finalizing switches on, except those of APIs that are not served.
func (u upgrade) waitingChecks() []SafetyCheck {
	checks := []SafetyCheck{}
	for _, check := range legacyChecks {
		isServed := check.api == "" || u.serves(check.api)
		if isServed && check.waits(u) {
			checks = append(checks, SafetyCheck{API: check.api, Text: check.text})
		}
	}
	return checks
}

// isNew stands for a check that no release before version 7 has.
func isNew(u upgrade) bool { return store.VersionOf(u.view) < 7 }

func isNewInProduction(u upgrade) bool { return isNew(u) && settings.InProduction(u.view) }

func belowLevel(level int64) func(upgrade) bool {
	return func(u upgrade) bool { return settings.WasBelowLevel(u.view, level) }
}

func switchedOff(s settings.LegacySwitch) func(upgrade) bool {
	return func(u upgrade) bool { return settings.WasOff(u.view, s) }
}

// recallsAreSpendable stands for the one check that needed both a guard level and a switch.
func recallsAreSpendable(u upgrade) bool {
	return settings.WasBelowLevel(u.view, 5) || settings.WasOff(u.view, settings.LegacyCheckPayouts)
}

// staffActAlone stands for the checks that ask for a second employee. They stay off in development mode, where one developer
// plays all roles.
func staffActAlone(u upgrade) bool {
	return settings.InProduction(u.view) && settings.WasBelowLevel(u.view, 6)
}

// newDefault stands for a setting that is 0 only because its safe default does not apply yet. A value that an operator has
// chosen stays.
func newDefault(s *settings.Setting) func(upgrade) bool {
	return func(u upgrade) bool { return !s.IsSet(u.view) && s.Text(u.view) == "0" && u.valueAfter(s) != "0" }
}

// valueAfter returns the value that a setting has once the upgrade is finalized.
func (u upgrade) valueAfter(s *settings.Setting) string {
	text, isConfigured := u.configured.Text(s.Name)
	isGuarded := settings.DualControl.Of(u.view) && s.Danger() != "" // No variable changes such a setting.
	if isConfigured && !isGuarded {
		return text
	}
	if s.IsSet(u.view) {
		return s.Text(u.view)
	}
	return s.NewestDefault(settings.Mode.Of(u.view))
}

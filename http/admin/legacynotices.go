package admin

import (
	"fmt"
	"slices"
	"strings"

	"github.com/dustin/go-humanize/english"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/fsm/modules"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/http/service/bank/bankexport"
	"coffer/store"
)

// This file finds out from the state whom the checks of legacychecks.go would hit. A refusal may ask only for what the operator
// can do before finalizing: with the program that wrote the data, or outside Coffer.

// notices returns the consequences of finalizing. Those with a Flag are obstacles.
func (u upgrade) notices() []Notice {
	return slices.Concat(
		u.strandedPayouts(), u.singleSignOn(), u.firstCredential(),
		u.seenKeys(),
		u.unresumedRestores(), u.payoutAddresses(), u.importsByScripts(), u.keysForLines(),
		u.qashStaff(), u.vaultsPayStaff(), u.depositAddresses(), u.virtuOZStaff(), u.myPayVerseFactors(), u.myPayVerseGrants(),
		u.unknownFields(),
		u.formerDevelopment(),
	)
}

// attention returns one notice that stops nothing, if it applies.
func attention(applies bool, name, text string) []Notice {
	if !applies {
		return nil
	}
	return []Notice{{Name: name, Text: text}}
}

// lockout makes an obstacle of a notice, except in development and in a sandbox, where no real payment waits for anybody.
func (u upgrade) lockout(name, text, first string) []Notice {
	if !settings.InProduction(u.view) || settings.Sandbox.Of(u.view) {
		return attention(true, name, text)
	}
	return []Notice{{Name: name, Text: text, First: first, Flag: AcceptLockoutsFlag}}
}

// withServingProgram adds to a step that needs a serving node which program can take it.
func (u upgrade) withServingProgram(step string) string {
	if store.VersionOf(u.view) < fsm.OldestServed {
		return step + " Start the old program for that, because this one serves nothing until you finalize."
	}
	return step
}

func (u upgrade) strandedPayouts() []Notice {
	stranded := bankexport.Stranded(u.view, u.keys)
	if len(stranded) == 0 {
		return nil
	}
	return []Notice{{
		Name: "stranded-payouts", Flag: StrandPayoutsFlag,
		Text: fmt.Sprintf("The new checks leave %s out of the bank file: %s. Such a payout stays queued until you correct it or give it up, as coffer payment left-out shows.",
			english.Plural(len(stranded), "unsent payout", ""), bankexport.Causes(stranded)),
		First: u.withServingProgram("Export these payouts with coffer payment export, or reject them."),
	}}
}

// singleSignOn warns if staff who sign in at the identity provider will need two factors that it may not report. The state has
// no claims of the provider, so only the operator can know.
func (u upgrade) singleSignOn() []Notice {
	people := map[identity.Person]bool{}
	for _, tenant := range identity.StaffTenants {
		if !u.requiresFactor(tenant) {
			continue
		}
		for _, user := range staffOf(u.view, tenant) {
			if user.Person() != "" && !u.hasShownTwoFactors(user) {
				people[user.Person()] = true
			}
		}
	}
	if len(people) == 0 {
		return nil
	}
	text := "Coffer cannot tell whether the identity provider reports two factors for " + english.Plural(len(people), "member", "") +
		" of staff. Without them, single sign-on is refused. The ID token needs an amr with mfa or with two kinds of method, such as pwd and otp, " +
		"or an acr that COFFER_OIDC_MFA_ACR lists."
	return u.lockout("single-sign-on", text, "Check an ID token at your provider, and correct its configuration if needed. Coffer cannot see the result, so the obstacle stays.")
}

// requiresFactor reports whether the roles of a staff tenant need a second factor once the upgrade is finalized.
func (u upgrade) requiresFactor(tenant string) bool {
	switch tenant {
	case identity.VirtuOZ:
		return u.serves(tenant) && settings.StaffMFA.Of(u.view)
	case identity.MyPayVerse:
		return u.serves(tenant) && u.valueAfter(settings.MyPayVerseMFA.Setting) == "1"
	}
	return settings.RequireFactor.Of(u.view)
}

// hasShownTwoFactors reports whether a linked user already signs in as the new version demands.
func (u upgrade) hasShownTwoFactors(user identity.User) bool {
	if settings.WasOff(u.view, settings.LegacySSOTwoFactors) {
		return false // A session looks the same if a one-time code alone has opened it.
	}
	if user.Tenant != identity.MyPayVerse || settings.MyPayVerseMFA.Of(u.view) {
		return true // Finalizing changes nothing for this user.
	}
	for session := range identity.Sessions(u.view, user.Tenant, user.ID) {
		if session.Factor != 0 {
			return true
		}
	}
	return false
}

func (u upgrade) firstCredential() []Notice {
	if !u.bindsStaffOf(identity.VaultsPay) {
		return nil
	}
	const name = "first-credential"
	const refused = "The first credential of VaultsPay can no longer send money, work with cards or speak for the card network"
	if !modules.HoldersDependOnFirstCredential(u.view) {
		return attention(true, name, refused+". Make sure that your back end and your card processor have credentials of their own.")
	}
	return u.lockout(name, refused+", and your app has no other credential for that. Card payments fail until staff have approved new credentials.",
		u.withServingProgram("Give your back end and your card processor credentials of their own, with POST /as/api/v1/credentials."))
}

func (u upgrade) unresumedRestores() (notices []Notice) {
	if !settings.WasOff(u.view, settings.LegacyPauseExports) {
		return nil
	}
	var ledgers []string
	for _, tenant := range payment.BankTenants(u.view) {
		restore, name := payment.RestoreOf(u.view, tenant), payment.LedgerOf(tenant)
		if !restore.Open() || slices.Contains(ledgers, name) {
			continue
		}
		ledgers = append(ledgers, name)
		notices = append(notices, Notice{Name: "exports-pause", Text: fmt.Sprintf(
			"The payout exports of %s pause, because nobody has resumed them since the restore or recovery of %s. To go on, run coffer payment resume --ledger %s.",
			name, restore.Time.Std().UTC().Format("2006-01-02"), name)})
	}
	return notices
}

func (u upgrade) payoutAddresses() []Notice {
	applies := settings.WasOff(u.view, settings.LegacyPayoutsWithoutAddress) && len(payment.BankTenants(u.view)) > 0
	return attention(applies, "payout-addresses",
		"Your applications must send the payee's postal address where banks require one. Otherwise the payout waits until you add it with coffer payment address.")
}

func (u upgrade) importsByScripts() []Notice {
	applies := settings.DualControl.Of(u.view) && settings.WasOff(u.view, settings.LegacyStrictDualControl)
	return attention(applies, "imports-take-two",
		"A script can no longer run coffer payment import alone, because dual control asks for a second operator. To import statements unattended, use a bank connection (coffer payment link).")
}

func (u upgrade) keysForLines() []Notice {
	if !u.serves(book.Platform) || !settings.WasOff(u.view, settings.LegacyStrictScopes) {
		return nil
	}
	ledgers := slices.DeleteFunc(payment.BoundLedgers(u.view), func(name string) bool {
		for _, key := range identity.Keys(u.view, name, "") {
			if key.RevokedAt == 0 && slices.Contains(key.Scopes, book.BookLines) && !slices.Contains(key.Scopes, book.Write) {
				return false
			}
		}
		return true
	})
	return attention(len(ledgers) > 0, "keys-without-write", "An API key of "+english.WordSeries(ledgers, "and")+
		" has the scope bank without write. If its application books more than the amount of a statement line, give it a key with both scopes.")
}

func (u upgrade) qashStaff() []Notice {
	return attention(u.bindsStaffOf(identity.Qash) && countHolders(u.view, identity.AEVION, identity.QashOperator) == 0, "qash-staff",
		"Nobody can approve a new key for a partner of Qash in the console. Invite somebody: coffer user invite EMAIL --role "+identity.QashOperator+".")
}

func (u upgrade) vaultsPayStaff() []Notice {
	return attention(u.bindsStaffOf(identity.VaultsPay) && countHolders(u.view, identity.AEVION, identity.CardStaff) == 0, "vaultspay-staff",
		"Nobody can approve the bank entries and new credentials of VaultsPay, so they wait. Invite somebody: coffer user invite EMAIL --role "+identity.CardStaff+".")
}

func (u upgrade) depositAddresses() (notices []Notice) {
	if !u.serves(identity.VirtuOZ) {
		return nil
	}
	for _, alarm := range modules.Alarms(u.view) {
		if alarm.Kind == modules.WrongKeyDepth && settings.WasOff(u.view, settings.LegacyRequireAccountKey) {
			notices = append(notices, Notice{Name: "key-depth", Text: "No new deposit addresses come from the key in " + alarm.Node +
				", because it is not an account-level key (depth 3). Customers keep their addresses. Export the account-level key from your wallet, and run coffer settings set " + alarm.Node + " KEY."})
		}
	}
	networks := modules.UnbranchedNetworks(u.view)
	return append(notices, attention(len(networks) > 0 && settings.WasOff(u.view, settings.LegacyBranchAfterRestore), "address-branch",
		"Because of an earlier restore or recovery, the next deposit addresses on "+english.WordSeries(networks, "and")+
			" come from a new branch of the key. Make sure that your signer watches all branches, or it misses those deposits.")...)
}

func (u upgrade) virtuOZStaff() []Notice {
	applies := u.serves(identity.VirtuOZ) && staffActAlone(u) && modules.CountVirtuOZAdministrators(u.view) == 1
	return attention(applies, "lone-administrator", loneAdministrator(identity.VirtuOZ, "VirtuOZ", "give staff roles"))
}

func (u upgrade) myPayVerseFactors() []Notice {
	if !u.serves(identity.MyPayVerse) || !newDefault(settings.MyPayVerseMFA.Setting)(u) {
		return nil
	}
	users := staffOf(u.view, identity.MyPayVerse)
	for _, id := range modules.OwnersAndApprovers(u.view) {
		if user, isActive := identity.RoleHolder(u.view, identity.MyPayVerse, id); isActive {
			users = append(users, user)
		}
	}
	lacking := map[store.ID]bool{}
	for _, user := range users {
		if factor, _ := identity.FactorOf(u.view, user.ID); factor.Since == 0 && user.Person() == "" {
			lacking[user.ID] = true
		}
	}
	// This locks nobody out, because a password is enough to set the factor up.
	return attention(len(lacking) > 0, "second-factor", fmt.Sprintf(
		"Of MyPayVerse's administrators, owners and approvers, %d %s no second factor. They can still log in, but must set one up with auth/second-factor before they can work.",
		len(lacking), english.PluralWord(len(lacking), "has", "have")))
}

func (u upgrade) myPayVerseGrants() []Notice {
	bindsAdministrators := u.bindsStaffOf(identity.MyPayVerse)
	bindsOwners := u.hasPartners(identity.MyPayVerse) && newDefault(settings.MyPayVerseIndependent.Setting)(u)
	var steps []string
	if bindsAdministrators {
		steps = append(steps, "Let a second administrator send the grant of each customer's first owner again, and replace the keys that an administrator made alone.")
	}
	if bindsOwners {
		steps = append(steps, "Let a second owner or an administrator send again each grant that one owner made alone.")
	}
	return slices.Concat(
		attention(len(steps) > 0, "unconfirmed-grants", "In MyPayVerse, an account or a key counts as the person who let it in alone, so its payouts may wait for an approver. "+strings.Join(steps, " ")),
		attention(bindsAdministrators && countHolders(u.view, identity.MyPayVerse, identity.Admin) == 1, "lone-administrator",
			loneAdministrator(identity.MyPayVerse, "MyPayVerse", "pay out or give a customer its first owner")),
	)
}

func loneAdministrator(api, title, work string) string {
	return "The only administrator of " + title + " can no longer " + work + " alone. Invite a second one: coffer user invite EMAIL " + AdministratorFlags([]string{api}) + "."
}

func (u upgrade) serves(api string) bool { return settings.Serves(u.view, api) }

// hasPartners reports whether an API is served, and has partners, apps or customers.
func (u upgrade) hasPartners(api string) bool {
	partners, _ := store.Collect(identity.Partners(u.view, api, nil), 1)
	return u.serves(api) && len(partners) > 0
}

// bindsStaffOf reports whether finalizing begins to ask for a second employee in an API that is in use.
func (u upgrade) bindsStaffOf(api string) bool { return staffActAlone(u) && u.hasPartners(api) }

// staffOf returns the users of a tenant with a role that is in effect, once for each role.
func staffOf(r store.Reader, tenant string) (staff []identity.User) {
	for holding := range identity.Holdings(r, tenant) {
		if user, isActive := identity.RoleHolder(r, tenant, holding.User); isActive {
			staff = append(staff, user)
		}
	}
	return staff
}

// countHolders returns how many users of a tenant can act in a role.
func countHolders(r store.Reader, tenant, role string) int {
	holders := map[store.ID]bool{}
	for _, user := range staffOf(r, tenant) {
		if slices.Contains(identity.RolesOf(r, user), role) {
			holders[user.ID] = true
		}
	}
	return len(holders)
}

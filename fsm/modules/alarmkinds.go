package modules

import (
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger/webhook"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/fsm/product/aevion/risk"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/screening"
)

// AlarmKind describes one kind of alarm to operators. Its texts mark commands and settings with backquotes.
type AlarmKind struct {
	Name    string
	Meaning string
	Remedy  string
	Page    string // the page of the manual that says more, as a path below docs
	// NeedsDisarming is true if the alarm stays raised after its cause has ended, until an operator runs coffer alarm
	// disarm.
	NeedsDisarming bool
}

// AlarmKinds is the one list of the kinds of alarm. The metrics, the command line, the console and
// docs/reference/alarms.md are made from it. A test fails for a kind that is raised and is not listed,
// and for a listed one without a rule in docs/alerts.yml.
var AlarmKinds = []AlarmKind{
	{
		Name:    fsm.NoSpace,
		Meaning: "A voter has less than four times `--disk-reserve` free. Writes get 507 unless a majority of the voters has room.",
		Remedy:  "Free some space on that node, which ends the alarm. If the alarm says that the disk has room again, run `coffer alarm disarm no_space` with the node's name.",
	}, {
		Name: fsm.HistoryLost, Page: "operate/rollback.md",
		Meaning: "Nodes have returned to an earlier copy of their files, and a member or the offsite store has writes that the cluster lacks. Writes get 503, and nothing is sent to a bank.",
		Remedy:  "Stop the node that has the writes, and run `coffer recover --use-newest` there, or on any stopped node if the store has them. `coffer recover --accept-loss` gives them up.",
	}, {
		Name: fsm.Diverged, NeedsDisarming: true, Page: "operate/bad-disk.md#when-nodes-disagree",
		Meaning: "Two nodes computed different states, and no majority has decided between them. Writes get 503.",
		Remedy:  "Bring the missing voter back, which ends the alarm. Otherwise replace the node whose digest differs in `coffer cluster status`.",
	}, {
		Name: fsm.Unrecovered, Page: "operate/recovery.md#if-the-store-was-not-asked",
		Meaning: "The offsite store has writes that `coffer recover` has not replayed, so the books lack them.",
		Remedy:  "Restore a rehearsal up to the entry that the alarm names, and compare the books. Take over from there or book what is missing, and disarm the alarm.",
	}, {
		Name: fsm.Repaired, Page: "operate/bad-disk.md",
		Meaning: "A node has found its files damaged within the last day, and has repaired them.",
		Remedy:  "Check its disk and its memory. The node's log names the damage.",
	}, {
		Name: fsm.RolledBack, NeedsDisarming: true, Page: "operate/cluster.md#replace-a-dead-node",
		Meaning: "A node's files are older than what it reported before.",
		Remedy:  "Replace the node under a new name, with `coffer cluster add --replaces` and the recovery folder.",
	}, {
		Name: account.Overdrawn, NeedsDisarming: true,
		Meaning: "An account of a VaultsPay app exceeds its credit limit.",
		Remedy:  "Have the app fund its negative accounts.",
	}, {
		Name: fsm.ActsAlone, NeedsDisarming: true, Page: "operate/dual-control.md#when-no-second-operator-is-available",
		Meaning: "An operator is bypassing dual control, or a cluster under dual control was recovered or restored.",
		Remedy:  "See `coffer approval list`, ask the operator, and reject the request if it is not meant. Disarming this alarm takes two operators.",
	}, {
		Name: fsm.OffsiteDamaged, NeedsDisarming: true, Page: "operate/losing-a-site.md#trouble",
		Meaning: "An object of the offsite store is missing or damaged.",
		Remedy:  "Verify the store.",
	}, {
		Name: PayoutAcceptedLate, NeedsDisarming: true, Page: "treasury/payouts.md#status-reports",
		Meaning: "The bank accepted a payout after its money was given back.",
		Remedy:  "Ask the bank whether it pays, and have it stop the payout.",
	}, {
		Name: payment.ACHReturnUnclear, NeedsDisarming: true, Page: "treasury/ach.md#returns",
		Meaning: "The bank has returned an ACH payout as a duplicate, has disputed a return, or has sent a return that cannot be booked. No money has moved.",
		Remedy:  "Ask the bank who has the money, and book its statement line.",
	}, {
		Name: fsm.ClockSkew, Page: "operate/recovery.md#a-clock-was-wrong",
		Meaning: "A node's clock is half a second off those of most voters. If the node led, it has handed over.",
		Remedy:  "Correct the clock of that node.",
	}, {
		Name: fsm.Expiring, Page: "operate/certificates.md#what-expires",
		Meaning: "A certificate, an OpenPGP key or the token of the key service expires soon, or has expired.",
		Remedy:  "Renew or replace what the alarm names. `coffer cert renew --config FILE` renews the certificates that Coffer has issued. The node takes a new certificate, or a new file with a token, without a restart.",
	}, {
		Name: fsm.RestartBlocked, Page: "operate/keys.md#a-key-service",
		Meaning: "The key service no longer unwraps a node's secrets. The node still runs, but could not start again.",
		Remedy:  "Do not restart that node. Repair the key service or replace the token, as the alarm says. The node reads a new file with a token without a restart.",
	}, {
		Name: fsm.NotSigning, Page: "operate/checkpoints.md#keys",
		Meaning: "A node cannot sign checkpoints. While it leads, payments get no receipts.",
		Remedy:  "Remove the cause that the alarm names. The node needs no restart.",
	}, {
		Name: VoterMissing, Page: "operate/setup.md#when-something-goes-wrong",
		Meaning: "A node that `coffer setup` or `coffer cluster add` has named has no vote yet.",
		Remedy:  "Start all nodes, and wait ten seconds after the last has joined. They vote once that makes an odd number of voters. If a running node never joins because it is in another cluster, `coffer init` was run twice: stop this node.",
	}, {
		Name: NoRate, Page: "accounting/chart-of-accounts.md#currencies",
		Meaning: "A currency has no rate for limits. AEVION counts its minor unit as one tiyin, and VirtuOZ counts every amount as above all limits.",
		Remedy:  "Add the rate to the setting that the alarm names.",
	}, {
		Name: access.GuardOff, Page: "operate/upgrading.md#settings-that-raise-guard_off",
		Meaning: "A protective setting is off in production.",
		Remedy:  "Prepare as the upgrade page of your former release says, and run the command that the alarm names.",
	}, {
		Name: WrongKeyDepth, Page: "api/virtuoz-custody.md",
		Meaning: "An extended public key is not that of an account.",
		Remedy:  "Set the account's key; customers keep their addresses. If the path is meant, set `VIRTUOZ_REQUIRE_ACCOUNT_KEY` to 0.",
	}, {
		Name: ExportsPaused, Page: "operate/bank-payouts-restored.md",
		Meaning: "After a restore or a recovery, the bank may have payouts that Coffer has forgotten.",
		Remedy:  "Find out which batches the bank has, and resume the exports with `coffer payment resume`.",
	}, {
		Name: PayoutsLeftOut, Page: "treasury/payouts.md#payouts-that-are-left-out",
		Meaning: "An export left out payouts that a bank would refuse, or that are not covered. Their money is held.",
		Remedy:  "Remove the cause, or fail the payouts.",
	}, {
		Name: risk.DeclinesTooMany, Page: "compliance/risk.md#watch-a-model",
		Meaning: "Since yesterday, a risk model has declined over three times its share of card charges in training.",
		Remedy:  "Look at `coffer risk status`. Unless it is a wave of fraud, run `coffer risk remove`, and train on other days.",
	}, {
		Name: PayoutInDoubt, Page: "treasury/payouts.md#status-reports",
		Meaning: "A status report leaves open whether the bank pays, or questions a payee's name.",
		Remedy:  "Ask the bank. Import the debit, or fail the payout by a CSV of outcomes.",
	}, {
		Name: PayoutRestored, Page: "operate/bank-payouts-restored.md#revived-payouts",
		Meaning: "A restored backup has a payout as approved, and it may have been cancelled since.",
		Remedy:  "After `coffer payment resume`, decide each with `coffer payment approve` or `reject`.",
	}, {
		Name: fsm.WebhookLost, NeedsDisarming: true, Page: "api/conventions.md#webhooks",
		Meaning: "A subscriber has missed a webhook, which was given up or found its queue full.",
		Remedy:  "Find the deliveries under Mails and webhooks in the console. Tell the subscriber to mend its receiver, and to fetch what it has missed.",
	}, {
		Name: webhook.Failing, Page: "api/ledger-events.md#when-the-receiver-fails",
		Meaning: "An event has not reached a ledger's webhook for half an hour. Nothing is lost, and the retries go on.",
		Remedy:  "Have the builder mend the receiver and ask for a retry, or remove the webhook.",
	}, {
		Name: RecallWaits, Page: "treasury/unmatched-lines.md#recalls",
		Meaning: "The bank has taken a credit back, and nobody has booked that. A customer's money may be withheld.",
		Remedy:  "Ask the bank if the line may repeat an earlier recall. Otherwise take it from the customer, or book it as a charge.",
	}, {
		Name: PayoutOverdue, Page: "treasury/payouts.md#status-reports",
		Meaning: "No statement has debited a payout in time.",
		Remedy:  "Ask the bank. Import the debit, or end the payout by a CSV of outcomes.",
	}, {
		Name: PayoutPaidTwice, Page: "treasury/unmatched-lines.md",
		Meaning: "The bank debited a payout that was given back or debited before.",
		Remedy:  "Recover the money, and clear the statement line.",
	}, {
		Name: link.BankLink, Page: "operate/bank-link.md",
		Meaning: "A link to a bank has failed three times in a row, met another host key, or stopped by itself.",
		Remedy:  "Remove the cause that `coffer payment link status` names.",
	}, {
		Name: link.BankSilent, Page: "operate/bank-link.md#sending",
		Meaning: "A batch is unconfirmed after `--silence`, its upload broke off and may have arrived, or no statement has arrived for two banking days.",
		Remedy:  "Ask the bank before you resend anything.",
	}, {
		Name: link.BankFile, Page: "operate/bank-link.md#files-that-wait",
		Meaning: "A fetched file is held or refused.",
		Remedy:  "Accept or dismiss the file.",
	}, {
		Name: StatementOverdue, Page: "treasury/statements.md#what-only-a-balance-shows",
		Meaning: "No balance confirms statement lines after `COFFER_STATEMENT_DAYS`.",
		Remedy:  "Import a statement with a closing balance.",
	}, {
		Name: LineWithdrawn, Page: "treasury/statements.md#entries-that-the-bank-withdraws",
		Meaning: "The bank has withdrawn a booked entry.",
		Remedy:  "Check the entry at the bank, and clear the statement line.",
	}, {
		Name: fsm.Safeguarding, Page: "accounting/safeguarding.md#a-shortfall",
		Meaning: "A bank holds less than is owed, the books do not explain its balance, or nothing covers a currency.",
		Remedy:  "Find the cause with `coffer books safeguarding`.",
	}, {
		Name: screening.ListStale, Page: "compliance/screening.md#import-lists",
		Meaning: "An authority's list was not imported for 48 hours, or has not changed for 45 days.",
		Remedy:  "Check the download, and import the list.",
	}, {
		Name: screening.Behind, Page: "compliance/screening.md",
		Meaning: "Re-screening or monitoring is an hour late, or a check is five minutes late.",
		Remedy:  "Read the leader's log.",
	}, {
		Name: screening.Waiting, Page: "compliance/cases.md",
		Meaning: "A case is open, or its report is not filed.",
		Remedy:  "Decide the case, or file the report.",
	}, {
		Name: SettingsDisagree, Page: "operate/configuration.md#settings-in-the-configuration",
		Meaning: "Two nodes configure a setting differently.",
		Remedy:  "Correct one node, and restart it. A demoted node counts until it votes again or is removed.",
	}, {
		Name: fsm.OffsiteBehind, Page: "operate/losing-a-site.md#trouble",
		Meaning: "The offsite store has not been current for ten seconds.",
		Remedy:  "Remove the cause that the alarm names. If no node has a store any more, run `coffer alarm disarm offsite_behind` with the id that the alarm is about.",
	}, {
		Name: fsm.Superseded, Page: "operate/losing-a-site.md#take-over",
		Meaning: "Another site has taken over, or another node has been recovered. Writes get 503 `writes_frozen`.",
		Remedy:  "Send clients to the other site. This alarm never ends.",
	}, {
		Name: fsm.ArchiveUnreadable, Page: "operate/archive.md#the-scan",
		Meaning: "A node cannot read an archive file.",
		Remedy:  "Mount the disk, or copy the file back. Disarm the alarm only if the node was removed or demoted.",
	},
}

// AlarmKindOf returns the description of a kind of alarm. For a kind that this program does not know, only Name is set.
func AlarmKindOf(name string) AlarmKind {
	at := slices.IndexFunc(AlarmKinds, func(k AlarmKind) bool { return k.Name == name })
	if at < 0 {
		return AlarmKind{Name: name}
	}
	return AlarmKinds[at]
}

// RemedyFor returns as plain text what to do about one alarm, including the command that disarms it. What the alarm is about
// takes the place of SUBJECT in the commands of the remedy.
func (k AlarmKind) RemedyFor(about string) string {
	remedy := strings.NewReplacer("`", "", "SUBJECT", about).Replace(k.Remedy)
	if !k.NeedsDisarming {
		return remedy
	}
	return remedy + " Then run: " + strings.TrimSpace("coffer alarm disarm "+k.Name+" "+about)
}

// ManualPath is the page of the manual for this kind, as a path from the top of the sources.
func (k AlarmKind) ManualPath() string {
	if k.Page == "" {
		return "docs/reference/alarms.md"
	}
	return "docs/" + k.Page
}

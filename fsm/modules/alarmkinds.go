package modules

import (
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger/webhook"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/fsm/product/aevion/risk"
	"coffer/fsm/product/mypayverse/hotwallet"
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
		Meaning: "A voting node has less free disk space than four times `--disk-reserve`. Writes fail with HTTP 507 unless a majority of the voting nodes has enough space. If the node was the leader, it hands the leadership to a voting node with enough space.",
		Remedy:  "Free some disk space on that node, which ends the alarm. If the alarm stays and says that the disk has room again, run `coffer alarm disarm no_space SUBJECT`.",
	}, {
		Name: fsm.HistoryLost, Page: "operate/disaster-recovery.md#virtual-machines-were-rolled-back",
		Meaning: "Nodes were rolled back to an older copy of their files, so the cluster lacks writes that another node or the offsite store still has. Writes fail with HTTP 503, and nothing is sent to a bank.",
		Remedy:  "Stop the node that has the missing writes, or any node if the offsite store has them. On the stopped node, look up the cluster's id with `coffer recover --inspect`, then run `coffer recover --use-newest --cluster-id ID`. If the rollback was intended, give up the missing writes instead: stop a rolled-back node, and run `coffer recover --accept-loss --cluster-id ID`.",
	}, {
		Name: fsm.Diverged, NeedsDisarming: true, Page: "operate/troubleshooting.md#nodes-disagree",
		Meaning: "Two nodes computed different data from the same writes, and no majority of the voting nodes shows which of them is right. Writes fail with HTTP 503.",
		Remedy:  "If a voting node is down, start it: its vote decides, and the alarm ends. Otherwise compare the nodes' digests (checksums of their data) with `coffer cluster status`, and replace the node whose digest differs.",
	}, {
		Name: fsm.Unrecovered, Page: "operate/disaster-recovery.md#a-majority-of-the-nodes-is-lost",
		Meaning: "The offsite store has writes that `coffer recover` did not replay, so they are missing from the books.",
		Remedy:  "Make a test restore of the offsite store up to the last entry that the alarm names, or as far as possible if the alarm reports damage, and compare its books with the live ones. Either fail over to the restored data, or book the missing transactions again. Then run `coffer alarm disarm unrecovered SUBJECT`.",
	}, {
		Name: fsm.Repaired, Page: "operate/troubleshooting.md#a-disk-is-bad",
		Meaning: "Within the last day, a node found that its files were damaged, and repaired them.",
		Remedy:  "Check the disk and the memory of that node for hardware faults. The node's log says what was damaged. Make a new backup, because the node's transaction log may no longer reach back to the older backups. The alarm ends by itself after a day.",
	}, {
		Name: fsm.RolledBack, NeedsDisarming: true, Page: "operate/high-availability.md#replace-a-dead-node",
		Meaning: "A node has lost writes that it had confirmed, for example because its disk was reset to an older snapshot.",
		Remedy:  "Replace that node with a new one under a new name. With DIR as the recovery folder that was written when the cluster was set up, run `coffer cluster add NAME=HOST:PORT --replaces SUBJECT --recovery DIR`, and start the new node.",
	}, {
		Name: account.Overdrawn, NeedsDisarming: true,
		Meaning: "An account of a VaultsPay app is overdrawn beyond its credit limit.",
		Remedy:  "Ask the owner of the VaultsPay app to pay money into its accounts that have a negative balance.",
	}, {
		Name: fsm.ActsAlone, NeedsDisarming: true, Page: "operate/dual-control.md#when-no-second-operator-is-available",
		Meaning: "An operator has announced that they will approve their own request without a second operator, or a cluster under dual control was recovered or restored, which one person can do alone.",
		Remedy:  "If the alarm is about a recovery or a restore, find out who did it and whether it was agreed. If it is about a request, ask the operator who made it whether it is intended. To see the pending requests, run `coffer approval list`. Stop an unwanted one with `coffer approval reject ID`. A second operator must approve the disarming of this alarm.",
	}, {
		Name: fsm.OffsiteDamaged, NeedsDisarming: true, Page: "operate/troubleshooting.md#the-offsite-store-is-behind-or-damaged",
		Meaning: "A file in the offsite store is missing or damaged, or an automatic test restore has failed, so some points in time may not be restorable.",
		Remedy:  "Find out who or what changes the offsite store. Check what can still be restored with `coffer backup verify URL`, where URL is the address of the offsite store.",
	}, {
		Name: PayoutAcceptedLate, NeedsDisarming: true, Page: "back-office/payouts.md#payouts-in-doubt",
		Meaning: "The bank accepted a payout that Coffer had already failed and refunded, or may have executed a file whose payouts were requeued. If the bank pays, the money is paid out twice.",
		Remedy:  "Ask the bank whether it will pay the payout or the batch that the alarm names, and if so, ask it to stop the payment.",
	}, {
		Name: payment.ACHReturnUnclear, NeedsDisarming: true, Page: "back-office/ach.md#returns",
		Meaning: "The bank has returned an ACH payout as a duplicate, has disputed a return, or has sent a return that cannot be booked. Coffer has not changed any balance.",
		Remedy:  "Ask the bank whether the payee has the money or it came back. Book the statement line accordingly, under Reconciliation in the console.",
	}, {
		Name: fsm.ClockSkew, Page: "operate/troubleshooting.md#a-clock-was-wrong",
		Meaning: "A node's clock differs by half a second or more from the clocks of most voting nodes. If the node was the leader, another node has taken over.",
		Remedy:  "Correct the clock of that node, and check its time synchronization (NTP).",
	}, {
		Name: fsm.Expiring, Page: "operate/keys.md#renew-the-certificates",
		Meaning: "A certificate, an OpenPGP key or the token for the key service expires within 30 days, or has expired. An API certificate or a token that is valid for less than 120 days raises the alarm when a quarter of that time is left. The alarm is about `NODE/cluster-certificate`, `NODE/api-certificate`, `NODE/transit-token`, `NODE/link-key` (your OpenPGP key) or `LEDGER/bank-key` (the bank's OpenPGP key).",
		Remedy:  "Renew or replace the certificate, key or token that the alarm names. For certificates that Coffer has issued, go to that node and run `coffer cert renew --config FILE`, where FILE is its configuration file. The node loads a new certificate or token file without a restart. If your own OpenPGP key expires, extend it, and give the bank its public key. If the bank's key expires, get the new one, and set the bank connection again.",
	}, {
		Name: fsm.RestartBlocked, Page: "operate/keys.md#a-key-service",
		Meaning: "A node could no longer get its secrets: the external key management service does not decrypt them, or a file with an encrypted secret or with the token for that service cannot be read. The node still runs, but would fail to start again.",
		Remedy:  "Do not restart that node until the alarm has ended. If the alarm names a file that cannot be read or is damaged, restore that file or its permissions. If the node's token for the key service is refused or used up, replace the token. Otherwise repair the key service or the connection to it. The node rereads these files without a restart.",
	}, {
		Name: fsm.NotSigning, Page: "operate/keys.md#signing-keys-and-checkpoints",
		Meaning: "A node cannot sign checkpoints of the hash chain. While this node is the leader, payments get no signed receipts.",
		Remedy:  "Fix the problem with the signing key that the alarm names. The node then signs again without a restart.",
	}, {
		Name: VoterMissing, Page: "operate/deploy.md#if-a-step-fails",
		Meaning: "A node that was planned with `coffer setup` or `coffer cluster add` is not a voting node yet.",
		Remedy:  "Start all planned nodes, and wait ten seconds after the last one has joined. New nodes become voting nodes automatically, as soon as that gives an odd number of voting nodes. To see which nodes have joined, run `coffer cluster status`. If a running node never joins because it belongs to another cluster, the cluster was initialized twice: stop the node that shows this alarm.",
	}, {
		Name: NoRate, Page: "back-office/month-end.md#currencies",
		Meaning: "A currency is in use, but has no exchange rate with which its amounts can be checked against limits. AEVION then counts one minor unit as one tiyin (1/100 KZT), and VirtuOZ counts every amount as above all limits.",
		Remedy:  "Add a rate for the currency to the setting that the alarm names. Print the present rates with `coffer settings get NAME`, then save the extended list with `coffer settings set NAME VALUE`.",
	}, {
		Name: WrongKeyDepth, Page: "payment-apis/virtuoz-custody.md",
		Meaning: "The extended public key from which VirtuOZ derives deposit addresses is not an account-level key (depth 3, hardened, such as m/84'/0'/0').",
		Remedy:  "Export the account-level extended public key from your wallet, and run `coffer settings set SUBJECT KEY`. Customers keep their existing addresses.",
	}, {
		Name: ExportsPaused, Page: "operate/disaster-recovery.md#6-catch-up-with-the-bank",
		Meaning: "Payout exports are paused after a restore or a recovery. The bank may have received payout files that the restored data does not know, and those payouts would be paid twice.",
		Remedy:  "Ask the bank which payout files it has received since the backup. Name all of them with `coffer payment resume --ledger SUBJECT FILE`. If it has received none, run `coffer payment resume --ledger SUBJECT --none-sent`.",
	}, {
		Name: PayoutsLeftOut, Page: "back-office/payouts.md#payouts-that-are-left-out",
		Meaning: "Approved payouts were left out of the payout file, because the bank would refuse them, their accounts lack the money, or an unmatched debit may be for the refused file that they were requeued from. Their amounts stay on hold.",
		Remedy:  "To see the payouts and the causes, run `coffer payment left-out --ledger SUBJECT`. Fix each cause, so that the next export includes the payout. Or fail a payout and release its money with `coffer payment fail --ledger SUBJECT ID`.",
	}, {
		Name: risk.DeclinesTooMany, Page: "payment-apis/aevion-risk.md#watch-a-model",
		Meaning: "Since yesterday, a risk model has declined card charges at more than three times the rate that it had in training.",
		Remedy:  "To see the model's figures, run `coffer risk status`. Unless there really is a wave of fraud, go back to the fixed rules with `coffer risk remove --currency SUBJECT`, and train a new model on a different period.",
	}, {
		Name: PayoutInDoubt, Page: "back-office/payouts.md#payouts-in-doubt",
		Meaning: "The outcome of a payout is unknown: the bank's status report does not say whether the bank will pay it, or says that the payee's name does not match the account.",
		Remedy:  "If the payee's name does not match, check the name, and release or cancel the payout at the bank. Otherwise ask the bank whether it has paid the payout. If it has, import the statement with the debit. If it will not pay, import a CSV of payout outcomes that marks the payout as failed. For either file, run `coffer payment import --ledger SUBJECT FILE`.",
	}, {
		Name: PayoutRestored, Page: "operate/disaster-recovery.md#7-redo-what-the-restore-has-undone",
		Meaning: "A payout is approved in the restored backup, but may have been cancelled after the backup was made. It is not sent to the bank until an operator decides.",
		Remedy:  "If payout exports are paused, resume them first. Then list these payouts with `coffer payment waiting --ledger SUBJECT`. Cancel each one that had been cancelled with `coffer payment reject ID`, and release each of the others with `coffer payment approve ID`.",
	}, {
		Name: fsm.WebhookLost, NeedsDisarming: true, Page: "build/conventions.md#webhooks-of-the-payment-apis",
		Meaning: "A webhook was never delivered, because all its retries failed or the receiver's queue was full.",
		Remedy:  "Find the failed deliveries under Mails and webhooks in the console; events that were dropped because the queue was full are not listed there. Ask the owner of the receiving application to fix it, and to fetch the missed data from the API.",
	}, {
		Name: webhook.Failing, Page: "build/events.md#when-the-receiver-fails",
		Meaning: "Events of a ledger could not be delivered to its webhook for half an hour. No event is lost, and Coffer keeps retrying.",
		Remedy:  "Ask the developers of the receiving application to fix it. Coffer then delivers the queued events with the next retry, or at once if they call the webhook's resend route. If the webhook is no longer needed, remove it.",
	}, {
		Name: WebhookStopped, Page: "build/events.md#when-its-key-is-revoked",
		Meaning: "A webhook has stopped, because the key or the person that it belongs to has lost access. Its events wait.",
		Remedy:  "Find out whether the receiver should still get events. For a ledger, see its host with `coffer ledger webhook list LEDGER`, then run `coffer ledger webhook hand-over LEDGER ID --key KEY`. To end it instead, run `coffer ledger webhook remove LEDGER ID`. For a payment API, ask the customer to set the webhook's URL again, or to remove the webhook.",
	}, {
		Name: RecallWaits, Page: "back-office/unmatched-lines.md#recalls",
		Meaning: "The bank has recalled (taken back) an incoming payment, or a debit looks like such a recall, and it is not booked yet. Until it is, the amount may be blocked on the customer's account.",
		Remedy:  "Open the unmatched line under Reconciliation in the console. If the line may be a duplicate of an earlier recall, or no recall at all, ask the bank first. Dismiss a duplicate, and book any other debit as what it is. For a real recall, debit the customer who got the payment, or book the line as a charge (your own expense) if you bear the loss.",
	}, {
		Name: PayoutOverdue, Page: "back-office/payouts.md#payouts-in-doubt",
		Meaning: "A payout was exported for the bank, but no imported statement shows its debit, which is overdue.",
		Remedy:  "List the overdue payouts with `coffer payment waiting --ledger SUBJECT`, and ask the bank whether it has paid them. Then import the statement with the debits, or a CSV of payout outcomes that marks each as paid or failed: run `coffer payment import --ledger SUBJECT FILE`.",
	}, {
		Name: PayoutPaidTwice, Page: "back-office/unmatched-lines.md",
		Meaning: "The bank has debited a payout that was already refunded to the customer or already debited, so the money has left twice.",
		Remedy:  "Get the money back from the payee or the bank. Then book or dismiss the unmatched line that the alarm names, under Reconciliation in the console.",
	}, {
		Name: link.BankLink, Page: "back-office/bank-connection.md",
		Meaning: "A bank connection does not work: three attempts in a row have failed, the bank's server has shown an unexpected SSH host key, or the connection has stopped by itself.",
		Remedy:  "To see the cause, run `coffer payment link status --ledger SUBJECT`. If transfers fail, check the network, the login and the bank's server. If the SSH host key has changed, have the bank confirm the new key before you set it. If the bank connection has stopped after a restore or because of an unknown batch, first find out which payout files the bank has received, then start the connection again with `coffer payment link start --ledger SUBJECT`.",
	}, {
		Name: link.BankSilent, Page: "back-office/bank-connection.md#sending",
		Meaning: "The bank has not confirmed a batch of payouts within the bank connection's time limit (`--silence`), the upload of a batch was interrupted and may have arrived, or no statement has arrived for two banking days.",
		Remedy:  "To see the batches and the fetched files, run `coffer payment link status --ledger SUBJECT`. Ask the bank about the batch or the missing statements. Do not send a batch again before the bank confirms that it does not have it, or the payouts may be paid twice.",
	}, {
		Name: link.BankFile, Page: "back-office/bank-connection.md#held-and-refused-files",
		Meaning: "A file that was fetched from the bank is not imported: it is held until a person accepts it, or Coffer has refused it.",
		Remedy:  "To see each file with its reason and its hash, run `coffer payment link status --ledger SUBJECT`. Import a held file with `coffer payment link accept --ledger SUBJECT HASH`. Discard a held or refused file with `coffer payment link dismiss --ledger SUBJECT HASH`.",
	}, {
		Name: StatementOverdue, Page: "back-office/statements.md#why-you-need-daily-balances",
		Meaning: "Statement lines were imported more than `COFFER_STATEMENT_DAYS` days ago, and no closing balance from the bank confirms them yet. A line that was booked twice would go unnoticed.",
		Remedy:  "Get a current statement with a closing balance from the bank, and run `coffer payment import --ledger SUBJECT FILE`.",
	}, {
		Name: LineWithdrawn, Page: "back-office/statements.md#entries-that-the-bank-withdraws",
		Meaning: "The bank has withdrawn a statement entry that Coffer had already imported as booked. Coffer has recorded an unmatched line for the opposite amount, and has not changed any balance.",
		Remedy:  "Ask the bank whether the entry is really cancelled. Then book or dismiss the unmatched line that the alarm names, under Reconciliation in the console.",
	}, {
		Name: fsm.Safeguarding, Page: "back-office/safeguarding.md#a-shortfall",
		Meaning: "A bank account holds less money than is owed to customers, its balance differs from the books, the bank has stated two different closing balances for one day, or money is owed in a currency that no bank statement or blockchain covers.",
		Remedy:  "To see the amounts and the items that make up the difference, run `coffer books safeguarding`. Import any missing statement, and book the unmatched lines. If a shortfall remains, pay the company's own money into the bank account. If the bank has stated two closing balances, ask it which is right, or import its next statement. If a currency is not covered, hold enough of that currency, and import the statements that show it.",
	}, {
		Name: hotwallet.ChainUnreadable, Page: "payment-apis/mypayverse.md#how-a-blockchain-is-read",
		Meaning: "The blockchain of a MyPayVerse customer has not been read for ten minutes, so its deposits are not booked.",
		Remedy:  "Look for the cause in the leader's log, and in the `problems` of `GET /api/v1/customers/SUBJECT/status`. Repair the RPC node, or set the customer's `rpcUrl` to another one. If the customer is no longer in use, pause it.",
	}, {
		Name: screening.ListStale, Page: "compliance/screening.md#import-lists",
		Meaning: "An official sanctions list may be out of date: it was not imported for 48 hours, or its content has not changed for 45 days.",
		Remedy:  "Check that the job that downloads the list still runs, and gets the authority's current file. Import that file with `coffer screening import --list SUBJECT FILE`.",
	}, {
		Name: screening.Behind, Page: "compliance/screening.md",
		Meaning: "Screening is behind: the re-screening of customers or transaction monitoring is an hour late, or the check of one customer or payment is five minutes late.",
		Remedy:  "Find the leader node with `coffer cluster status`, and look for errors of screening in its log. If transaction monitoring is late, also check that the leader can read the archive. To see the progress, run `coffer screening status`.",
	}, {
		Name: screening.Waiting, Page: "compliance/cases.md",
		Meaning: "A screening case needs a decision, or the report of a case is not filed with the authority yet.",
		Remedy:  "Ask a screening officer to decide the open cases, and to file the outstanding reports. To list the cases, run `coffer screening case list`. Record a filed report with `coffer screening case filed ID REFERENCE`.",
	}, {
		Name: SettingsDisagree, Page: "operate/configuration.md#settings-in-the-configuration",
		Meaning: "The configurations of two nodes give different values to the same setting, so its value depends on which node started last.",
		Remedy:  "Give the setting the same value in the configuration of all nodes, and restart each node that you have changed. If one of the two is no longer a voting node, the alarm stays until that node is promoted again or removed.",
	}, {
		Name: fsm.OffsiteBehind, Page: "operate/troubleshooting.md#the-offsite-store-is-behind-or-damaged",
		Meaning: "For at least ten seconds, new writes have not been copied to the offsite store. They would be lost if this site were destroyed.",
		Remedy:  "Fix the cause that the alarm names, such as an offsite store that is unreachable or full, or a leader that was started without `--offsite`. If another cluster or a copy of this one has written to the offsite store, give this cluster a new offsite store, and stop any such copy. The alarm ends when the copy has caught up. If you have removed the offsite store from all nodes on purpose, run `coffer alarm disarm offsite_behind SUBJECT`.",
	}, {
		Name: fsm.Superseded, Page: "operate/disaster-recovery.md#4-restore",
		Meaning: "This cluster has been replaced, by a site failover or by the recovery of another node. It refuses all writes for good, with HTTP 503 `writes_frozen`.",
		Remedy:  "Point all clients to the site or node that has taken over, and stop the nodes of this cluster. Unlike other alarms, this one never ends and cannot be disarmed.",
	}, {
		Name: fsm.ArchiveUnreadable, Page: "operate/retention.md#check-the-archive",
		Meaning: "A node cannot read a file of the archive, which holds the history of closed periods. Payments are not affected.",
		Remedy:  "On that node, list the missing or damaged files with `coffer archive list`. Mount the archive's disk, or copy the files back from another copy of the archive. Only if the node was removed or demoted, run `coffer alarm disarm archive_unreadable SUBJECT`.",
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

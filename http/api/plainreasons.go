package api

import (
	"strings"

	"coffer/fsm"
)

// Reason returns the explanation of a rejection in the words that people read. It is empty if the rejection has none.
func Reason(r *fsm.Rejection) string {
	detail, _ := r.Detail("reason")
	return plainReason(detail.Text)
}

// plainReason rewords the detail "reason" of a rejection for its reader, and returns an unknown text as it is.
//
// The handlers' own texts cannot change: a rejection is stored as the result of its request, so its bytes are part of the
// replicated state. Nodes of different releases, and a replay of an old log, must all produce the same ones.
func plainReason(text string) string { return reasonReplacer.Replace(text) }

var reasonReplacer = func() *strings.Replacer {
	pairs := make([]string, 0, 2*len(plainReasons))
	for _, r := range plainReasons {
		pairs = append(pairs, r.stored, r.plain)
	}
	return strings.NewReplacer(pairs...)
}()

// plainReasons pairs fragments of the handlers' reasons with their replacements. A fragment stands in one string literal
// under fsm/, and is long enough to occur in no other reason. Its replacement must fit the text and the values around it.
// Reasons that a contract prescribes or that programs compare do not belong here.
var plainReasons = []struct{ stored, plain string }{
	// Bank accounts of ledgers.
	{"the tenant has no bank account yet", "the ledger has no bank account yet; to add one, see coffer payment bind --help"},
	{"the bank account is that of ", "a bank account can be added only once, and this one already belongs to "},
	{
		"the ledger's files would have the ids of those of ",
		"the ids of payout files are derived from the names of the ledger and its bank account, so choose another name; this name gives the same ids as ",
	},
	{", and can have no other", ", so that number cannot change; to add another bank account, give it a new name with --bank-account"},
	{" ledgers can have a bank account", " bank accounts can exist in all ledgers together"},
	{
		", and none of the named accounts is",
		", but none of the named accounts has that currency; remove the limit, or name an account in that currency",
	},
	{"two of the accounts are in ", "only one account per currency can mirror the bank account, but two of the named accounts are in "},
	{
		", in which no account is bound to the bank",
		", but no account of the ledger mirrors the bank account in that currency; use another currency, or ask an operator to add such an account",
	},
	{
		"cannot fit, because no account is bound in ",
		"cannot be used for this statement line until an operator adds an account that mirrors the bank account in ",
	},
	{
		"must not be the account that is bound to the bank",
		"must not be the account that mirrors the bank account; name the account that deposits are to be credited to",
	},
	{"the account is bound to the bank", "the account mirrors the bank account; name the account that deposits are to be credited to"},

	// Accounts, parties and statement lines.
	{"must be an account that grows by credits", "must be an account whose balance increases with credits, such as a liability account"},
	{
		"stays frozen until two members of staff thaw it",
		"cannot be changed here, because staff have frozen the account; one staff member must unfreeze it in the console, and a second must approve",
	},
	{
		"must be at most 100, with those that a party keeps while it is not clear",
		"must be at most 100, including the party's earlier accounts, which cannot be removed until sanctions screening has cleared the party",
	},
	{
		"went back to its payer before a restore, and can only be returned again",
		"names a credit that was already returned to its payer before a backup was restored; it cannot be booked in another way, so repeat the return",
	},
	{"any charges will wait as a line of their own", "any bank charges become a separate unmatched line"},
	{
		", whose debit is not booked yet; book that first, or send noPayout",
		", but the bank's debit for that payout is not booked yet; book the debit first, or send noPayout if this line is not the return of a payout",
	},

	// Payouts, and what a restore holds back.
	{
		"First run coffer payment resume --tenant ",
		"First ask the bank which payout files it has received since the backup. Then, with those files as arguments, run coffer payment resume --ledger ",
	},
	{
		"The bank may have had the payout before a restore. An operator has to run coffer payment resume first.",
		"A backup was restored, and the bank may already have received this payout. An operator must first check with the bank, and run coffer payment resume.",
	},
	{
		"Screening, a flag or a request of staff holds it.",
		"The payout cannot be cancelled while sanctions screening, a review flag or a staff request that is pending approval holds it. Have that decided first.",
	},
	{
		"exports are not resumed since the last restore",
		"payout exports are still paused after a restore; an operator must first run coffer payment resume",
	},
	{
		"a debit waits that may have paid it before a restore",
		"an unmatched debit may show that this money was paid out before a restore; book that debit first, under Reconciliation in the console",
	},
	{
		"no statement shows yet what the bank has paid of a file from before the restore",
		"the bank has a payout file from before the restore, which may have paid this money; first import the statement with that file's debits",
	},

	// ACH.
	{
		"The tenant has no ACH profile, or has had all NACHA files of this day.",
		"Either the ledger has no ACH profile (the company's details for NACHA files), or it has reached the limit of 36 NACHA files a day. Export tomorrow, or set the profile with coffer payment ach.",
	},
	{"the tenant's bank account is not in the US", "the ledger's bank account is not in the US, and ACH needs a US account"},
	{"this company id at this bank is that of ", "each ledger needs its own --company-id at a bank, and this one is already used by "},

	// Bank connections and their batches.
	{"a cluster may have ", "no further bank connection (link) can be added, because the cluster has reached its limit of "},
	{"a restore or a recovery has stopped the link", "a restore or a recovery has stopped the bank connection, so that no payout is sent twice"},
	{"the link has stopped, because sent/ holds a batch ", "the bank connection has stopped, because the folder sent/ holds a batch "},
	{
		"the link has not made it, or a restore has lost it and the link was not started since",
		"the bank connection has no batch with this number; check the number, and if a restore has lost the batch, first run coffer payment link start",
	},
	{
		"a person has written it out, so the link never sends it",
		"the batch was exported by hand, so the bank connection never sends it; upload its file to the bank yourself",
	},
	{
		"the link has yet to send it",
		"the bank connection has not sent the batch yet, so it cannot be resent; to see its state, run coffer payment link status",
	},
	{
		"the link is sending it, and the bank may have it",
		"the bank connection is uploading the batch, and the bank may already have it; to see the outcome, run coffer payment link status",
	},
	{
		"all its payouts were stopped, and taken out of it",
		"the batch is empty, because all its payouts were put on hold and removed from it; there is nothing to send",
	},
	{"its payouts wait for screening", "sanctions screening has not finished checking the batch's payouts; try again later"},
	{
		"its file has payouts that are settled, failed or not in the books; end the others by a CSV of outcomes",
		"the batch's file must not be sent, because some of its payouts are already settled, failed or missing from the books; settle or fail the others by importing a CSV of payout outcomes",
	},
	{
		"end the stop, or end the batch's payouts by a CSV of outcomes",
		"resolve that cause, or settle or fail the batch's payouts by importing a CSV of payout outcomes",
	},

	// The archive and erasure. A reason for not erasing follows the entry's id.
	{
		"No seal covers entry ",
		"Entries can be archived only after they are sealed (closed off by a summary entry in the hash chain). The first unsealed one is entry ",
	},
	{
		"The entries from before the upgrade are still being indexed.",
		"Coffer is still indexing the entries from before the upgrade. Try again later.",
	},
	{"is part of a history that is replayed", "belongs to a VirtuOZ account, whose history is computed from its entries, so it cannot be erased"},
	{"is a line of a partner's statement", "appears on a partner's account statement, so it cannot be erased"},
	{
		"is of money that waits for a wallet",
		"concerns money that is kept for a payee who has no wallet yet; erase it after that money has been paid",
	},
	{"is a refund, or what one gave back", "is a refund or a refunded payment, so it cannot be erased"},
	{"is of a payout under way", "belongs to a payout in progress; erase it after the payout has ended"},

	// Nodes. The reason follows the node's name.
	{"is the old node, and the new one needs another name", "is the node that is being replaced; give the new node another name"},

	// Risk models.
	{
		"it lacks its currency, or that or a date is too long",
		"the model has no currency, or its currency or one of its dates is too long; train the model again",
	},
	{"its declines are no share of a million", "the model's decline rate is not between 0 and 1000000 parts per million; train the model again"},
	{"its base is beyond ", "the model's starting score (base) is outside the range "},

	// VaultsPay and VirtuOZ. The reason follows the field's name.
	{
		"does not exist, and 16 reversals wait for it already",
		"names an authorization that has not arrived yet, and Coffer already keeps the maximum of 16 reversals for it; send the authorization first",
	},
	{"is required where nothing is held", "is required, because there is no authorization hold to take the amount from"},
	{"platform is for the first app only", "must not include platform, a scope that only the operator's own app (the first one created) can have"},
	{"must move on the network", "must be an asset that the given network supports"},
	{"must be one of ours", "must be a deposit address that this installation has issued"},
	{"is more than the books can hold", "is larger than the highest amount that the ledger can record"},
	{"is a choice of staff", "can be set to this value only by staff"},
	{"staff are deciding it", "staff are already reviewing the dispute; wait for their decision"},
}

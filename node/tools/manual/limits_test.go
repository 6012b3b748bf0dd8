package manual

import (
	"testing"
	"time"

	"coffer/fsm/audit/checkpoint"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/outbox"
	"coffer/fsm/payment"
	banklink "coffer/fsm/payment/link"
	"coffer/fsm/payment/unclaimed"
	"coffer/fsm/screening"
	"coffer/fsm/wallet"
	"coffer/http/admin"
	"coffer/http/api/egress"
	"coffer/http/console"
	"coffer/http/service/bank/bankfile"
	"coffer/http/service/bank/statement"
	"coffer/http/service/books"
	"coffer/http/service/books/ledgerimport"
	"coffer/http/service/books/safeguarding"
	"coffer/http/service/oidc"
	"coffer/http/service/screening/cases"
	"coffer/http/service/screening/list"
	"coffer/http/service/screening/monitor"
	"coffer/ledgerchain"
	"coffer/node/task"
)

func TestTheReferenceOfLimitsIsCurrent(t *testing.T) {
	var p page
	requestLimits(&p)
	ledgerAPILimits(&p)
	moneyLimits(&p)
	bankConnectionLimits(&p)
	accountingLimits(&p)
	screeningLimits(&p)
	userLimits(&p)
	consoleLimits(&p)
	outgoingLimits(&p)
	operationLimits(&p)
	paymentAPILimits(&p)
	p.expectIn(t, "limits.md")
}

func moneyLimits(p *page) {
	p.limits("Money")
	p.count("One amount, in minor units", int64(ledger.MaxAmount))
	p.size("Content of one entry of the hash chain", ledgerchain.MaxPayload)
	p.count("Transfers in one batch", wallet.MaxTransfers)
	p.count("Partial refunds of one transaction of the ledger API; the rest can always be given back", book.MaxRefunds)
	p.count("Payouts in one payout file, and payout outcomes in one file from the bank", payment.MaxBatch)
	p.count("NACHA files created on one day, in New York time", payment.MaxACHFiles)
	p.size("Size of a file from the bank, or of all that a ZIP from the bank unpacks to", statement.MaxBytes)
	p.size("Packed size of a ZIP from the bank", statement.MaxArchiveBytes)
	p.count("Files in a ZIP from the bank", statement.MaxMembers)
	p.count("Statements in a file from the bank", statement.MaxStatements)
	p.count("Entries and their parts in a file from the bank", statement.MaxLines)
	p.count("Lines of text in a CSV, MT940, BAI2 or NACHA file from the bank", statement.MaxTextLines)
	p.size("One row, record or XML token in a file from the bank", statement.MaxRow)
	p.count("Depth of nested XML elements in a file from the bank", statement.MaxDepth)
	p.count("Characters that Coffer keeps of the payer's text on a statement line", statement.MaxText)
	p.count("Pieces that are cut from a statement line at once, to book it in part or to share it; the rest can be cut again", payment.MaxPieces)
	p.count("Parts into which a debit on a statement is split at once; the rest can be split again", payment.MaxParts)
	p.count("Unclaimed donations that one request returns to their donors; the rest is listed again", unclaimed.MaxDonations)
}

func bankConnectionLimits(p *page) {
	p.limits("Bank connections")
	p.count("Bank connections of an installation", banklink.MaxLinks)
	p.count("Cut-off times of a bank connection", banklink.MaxCutoffs)
	p.count("Closed days in the calendar of a bank connection", banklink.MaxClosedDays)
	p.size("Size of the bank's OpenPGP key", banklink.MaxBankKey)
	p.count("Held and refused files that the status of a bank connection lists", banklink.MaxWaiting)
	p.count("Confirmed batches that the status of a bank connection lists, and likewise imported files", admin.LinkListed)
}

func accountingLimits(p *page) {
	p.limits("Accounting")
	p.count("Rows of a file for `coffer ledger import`", ledgerimport.MaxRows)
	p.size("Size of a file for `coffer ledger import`", ledgerimport.MaxBytes)
	p.count("Faults that one run of `coffer ledger import` reports", ledgerimport.MaxProblems)
	p.count("Accounts of an imported transaction that is booked in one piece; a larger one is booked in parts", ledgerimport.MaxLegs)
	p.count("Lines of an account statement or a financial statement as PDF", books.MaxPDFLines)
	p.count("Pages of an account statement as PDF", books.MaxPDFPages)
	p.count("Reconciling items that the safeguarding report lists for each figure; the figure includes all", safeguarding.MaxEntries)
	p.span("Time for which a deposit that staff have confirmed counts as safeguarding cover without a statement line", payment.NearDays*24*time.Hour)
}

func screeningLimits(p *page) {
	p.limits("Screening")
	p.count("Sanctions lists", screening.MaxLists)
	p.size("Unpacked size of all files of one sanctions list", list.MaxBytes)
	p.count("Entries of one sanctions list", list.MaxEntries)
	p.count("Names, dates of birth and identifiers of one sanctions list together", list.MaxAllFacts)
	p.size("Size of all names of one sanctions list", list.MaxAllNames)
	p.count("Names of one entry of a sanctions list, and likewise its dates of birth and its identifiers", list.MaxFacts)
	p.size("One entry of a sanctions list in XML, or OFAC's remarks on one entry", list.MaxEntryBytes)
	p.size("One row or XML token of a sanctions list", statement.MaxRow)
	p.count("Depth of nested XML elements in a sanctions list", statement.MaxDepth)
	p.count("XML elements, attributes and comments of a sanctions list", list.MaxMarkup)
	p.count("Characters of a name on a sanctions list", list.MaxName)
	p.count("Characters of a name in `coffer screening check`", admin.MaxNameChars)
	p.count("AML monitoring rules", monitor.MaxRules)
	p.count("Latest entries of a customer that a monitoring rule examines, whether they are payments or not", monitor.MaxPayments)
	p.count("Entries of the hash chain in a proof of screening", cases.MaxEvidence)
}

func userLimits(p *page) {
	p.limits("Users")
	p.count("Sessions of a user; a further one replaces an old one", identity.MaxSessions)
	p.count("API keys of one owner", identity.MaxKeys)
	p.count("Identity checks (KYC) that are kept for a user", kyc.MaxCases)
	p.count("Documents in one identity check", kyc.MaxDocuments)
	p.span("Time for a single sign-on, from its start to the return from the identity provider", oidc.AttemptLife)
}

func consoleLimits(p *page) {
	p.limits("Console")
	p.count("Records that a list reads for one page, so a page may be empty and still offer a next page", console.MaxExamined)
	p.count("Screening cases that one search or sorting covers; the page links to the older ones", console.MaxExamined)
	p.count("Partners, apps and ledgers that the search covers, oldest first; an id that is unique in the installation is found in all", console.MaxSummed)
	p.count("Payouts that staff decide at once", console.PageRows)
}

func outgoingLimits(p *page) {
	p.limits("Outgoing calls")
	p.count("Webhook subscriptions of a user of a payment API", outbox.MaxSubscriptions)
	p.count("Webhooks in the queue of one subscription, without those that it collects while it is stopped; further events are dropped", outbox.MaxWaiting)
	p.storeSpan("Time for which a mail stays queued", outbox.MailLife)
	p.size("Size of a response that Coffer reads from another server", egress.MaxBody)
	p.count("Witnesses that cosign checkpoints", checkpoint.MaxWitnesses)
}

func operationLimits(p *page) {
	p.limits("Operation")
	p.span("Pause of a background task of the leader after its first failure", task.FirstPause)
	p.span("Pause of a background task of the leader that keeps failing", task.MaxPause)
	p.size("Size of a payout file for `coffer payment resume`", bankfile.MaxSentBytes)
	p.count("Payouts in one run of `coffer payment resume`; repeat the command with further files before the next export", admin.MaxSentPayouts)
	p.count("Payouts from a restored backup that `coffer payment waiting` lists, newest first", payment.MaxBatch)
	p.printf("\nThe leader logs each failure of a background task as `leader task failed`, and the task's pause doubles each time. A restart or a new\n" +
		"leader ends the pause. Each witness and each blockchain has a pause of its own.\n")
}

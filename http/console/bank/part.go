// Package bank is the console's part for the bank accounts of all platforms: their statements, and the
// lines that fit no payment. What differs between the APIs comes from their [console.Clearing].
//
// A page is a function of a [console.Visit] in a file of its own, and a line in [Part].
//
// # Suggestions
//
// The page Reconciliation gives a reason for each suggestion. An account is suggested for a mistyped reference, for the way in
// which similar lines were booked (see findHabit), and in a payment API also for an earlier deposit from the same IBAN or an
// open deposit of the same amount. A transaction, payout or
// batch is suggested if it has the line's amount, or if the line names it. A line's own page has "Accept the suggestion" if both hold, or
// if a transaction of that amount has moved the account whose deposit reference the line has.
//
// A suggestion is ticked only if no other is as good. An equal amount alone is not enough if another line within 31 days has
// that amount too, or if the line lacks the deposit reference of the transaction's account. The transaction may then be
// another payer's.
//
// The line is compared with all payouts at the bank, and with all transactions of the bank account that have no line yet.
// The page lists 20 of them, and its search goes through all by reference, amount, account or text. A transaction from
// before the first statement is compared only if it is at most 31 days older than the line, because the opening balance has
// the money of older ones. Among transactions from before the ledger got its bank account, the search goes back a year.
//
// The same search fills the account picker with the accounts whose names contain the text. If staff book a line although a
// transaction without a line has its amount or its customer, the approver is warned. The top of the page shows the bank's
// latest balance, and for a ledger the balance of its books beside it. For a bank account in the US, the forms for a return
// to the payer and for unclaimed money also ask for the kind of account.
//
// A line whose counterparty is another bank account of its ledger gets the transaction of that transfer as its suggestion,
// or else the other bank account's asset account. That account is never ticked.
//
// # Importing an uploaded file
//
// A file with statements of several of a ledger's bank accounts becomes one request for each of them.
//
// The import runs on the node that took the approval, and the file's page shows its progress. If that node stops, the queue
// lists an unfinished import, which staff can continue on any voting node.
package bank

import (
	"coffer/fsm/identity"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/http/service/bank/statement"
)

var treasurers = []string{identity.Treasurer}

// files has the imports that this node runs.
type files struct {
	runs runs
}

// Part is what the bank adds to the console. A surface lists its lines with LineQueues.
func Part() console.Part {
	f := &files{}
	return console.Part{
		Pages: []console.Page{{
			Path: "/bank-files", Title: "Bank files", Menu: console.Money, After: "/books", Roles: []string{identity.OnCall, identity.Treasurer},
			Show: f.showBankFiles, Do: f.previewUpload, FormLimit: statement.MaxBytes + tasks.FormOverhead,
		}, {
			Path: "/upload-statement", Title: "Upload a statement", Menu: console.Money, After: "/books", Roles: treasurers, Listed: mayUpload, Show: showUpload,
		}, {
			Path: "/bank-files/{tenant}/{sha256}", Title: "Import", Under: "/bank-files", Roles: treasurers, Show: f.showImport, Do: f.continueImport,
		}, {
			Path: "/bank-files/{tenant}/{sha256}/preview", Title: "Preview", Under: "/bank-files", Roles: treasurers, Serve: f.previewAgain,
		}, {
			Path: "/bank-files/{tenant}/{sha256}/lines", Title: "Lines of a file", Under: "/bank-files", Roles: treasurers, Show: showPlan,
		}},
		Common: console.Common{
			Areas: clearingAreas, Pages: reconcilePages, Request: checkRequest, CarriedOut: f.importApproved,
			Label: "Bank files", Queues: tasks.MainQueues(f.heldFileQueue(), importQueue()),
		},
	}
}

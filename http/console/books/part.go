// Package books is the console's part for the books of all ledgers: trial balance, financial statements, volume and fees,
// closings, accounts with their statements, the lines and payouts of bound ledgers, safeguarding and reconciliation.
//
// A page is a function of a [console.Visit] in a file of its own, and a line in [Part].
//
// # Freezes
//
// A treasurer freezes an account on its page, and a screening officer under "Freeze an account". Both roles read the reason
// of a freeze there. If the account is on sanctions hold, officers and auditors also see a link to the case. A new freeze
// cancels a pending request to unfreeze, even if the ledger's application makes that freeze.
package books

import (
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/http/service/books"
)

// Part is what the books add to a console with the parts of these surfaces.
func Part(s api.Services, surfaces []console.Part) console.Part {
	staff := console.StaffOf(surfaces)
	readers := console.BookReadersOf(surfaces)
	prover := &books.Prover{Services: s}
	first, checks := &overview{}, &closingChecks{}
	financial := &keptFinancials{}
	periods := func(v *console.Visit) (console.Content, error) { return showPeriods(v, checks) }
	return console.Part{
		Pages: []console.Page{
			{Path: "/supply", Title: "Money supply", Menu: console.Money, After: "/transactions", Roles: staff, Needs: console.CustomerPlatforms, Show: showSupply},
			{Path: "/books", Title: "Financial reports", Menu: console.Money, After: "/supply", Roles: accountants, Serve: new(keptTrials).serve},
			{Path: "/books/income-statement", Title: "Income statement", Under: "/books", Roles: accountants, Serve: financial.serve(books.IncomeStatementReport)},
			{Path: "/books/balance-sheet", Title: "Balance sheet", Under: "/books", Roles: accountants, Serve: financial.serve(books.BalanceSheetReport)},
			{Path: "/books/volume", Title: "Volume and fees", Under: "/books", Roles: accountants, Show: showVolume},
			{Path: "/books/periods", Title: "Closed periods", Under: "/books", Roles: accountants, Show: periods},
			{Path: "/books/download", Under: "/books", Roles: accountants, Serve: serveReport},
			{Path: "/books/safeguarding", Title: "Safeguarding", Roles: readers, Serve: new(keptReports).serve},
			{Path: "/ledgers", Title: "Ledgers", Menu: console.Money, After: "/ledger", Roles: readers, Show: showLedgers},
			{Path: "/ledgers/{ledger}", Title: "Accounts", Under: "/ledgers", Roles: readers, Show: inLedger(withTabs(showAccounts))},
			{Path: "/ledgers/{ledger}/accounts/{account}", Title: "Account", Under: "/ledgers", Roles: readers, Show: inLedger(showAccount)},
			{Path: "/ledgers/{ledger}/accounts/{account}/statement", Under: "/ledgers", Roles: readers, Serve: serveStatement},
			{Path: "/ledgers/{ledger}/accounts/{account}/proof", Under: "/ledgers", Roles: readers, Follows: true, Serve: balanceProver(prover)},
			{Path: "/ledgers/{ledger}/holds", Title: "Holds", Under: "/ledgers", Roles: readers, Show: inLedger(withTabs(showHolds))},
			{Path: "/ledgers/{ledger}/keys", Title: "Keys and webhooks", Under: "/ledgers", Roles: keyReaders, Show: inLedger(withTabs(showKeys))},
			{Path: "/ledgers/{ledger}/bank", Title: "Bank account", Under: "/ledgers", Roles: readers, Show: inBoundLedger(withTabs(new(keptReconciliations).showBank))},
			{Path: "/ledgers/{ledger}/lines", Title: "Bank lines", Under: "/ledgers", Roles: readers, Show: inBoundLedger(withTabs(showLines))},
			{Path: "/ledgers/{ledger}/lines/{id}", Title: "Bank line", Under: "/ledgers", Roles: readers, Show: inBoundLedger(withTabs(showLine))},
			{Path: "/ledgers/{ledger}/lines/{id}/undo", Title: "Undo a line", Under: "/ledgers", Roles: treasurers, Show: inBoundLedger(showUndoing)},
			{Path: "/payouts", Title: "Payouts", Menu: console.Money, After: "/ledgers", Roles: readers, Listed: hasLedgerPayouts, Needs: []string{book.Platform}, Show: showPayoutLedgers},
			{Path: "/ledgers/{ledger}/payouts", Title: "Payouts", Under: "/payouts", Roles: readers, Show: inBoundLedger(withTabs(showPayouts))},
			{Path: "/ledgers/{ledger}/payouts/{id}", Title: "Payout", Under: "/payouts", Roles: readers, Show: inBoundLedger(withTabs(showPayout))},
			{Path: "/ledgers/{ledger}/several-payouts", Title: "Several payouts", Under: "/payouts", Roles: treasurers, Show: inBoundLedger(withTabs(showSeveral))},
			{Path: "/ledgers/{ledger}/correction", Title: "Journal entry", Under: "/ledgers", Roles: accountants, Show: inLedger(withTabs(showJournalEntry))},
			{Path: "/ledgers/{ledger}/new-account", Title: "New account", Under: "/ledgers", Roles: accountants, Show: inLedger(withTabs(showNewAccount))},
			{Path: "/ledgers/{ledger}/reversals/{id}", Title: "Reversal", Under: "/ledgers", Roles: accountants, Show: inLedger(showReversal)},
			{Path: "/freeze", Title: "Freeze an account", Menu: console.Money, Listed: isFreezeListed, Roles: freezers, Needs: []string{book.Platform}, Show: showFreeze},
		},
		Common: console.Common{Areas: areas, Overview: first.blocks, Entry: entryContent, Wallet: walletFiles, Queues: ledgerQueues, Request: checkRequest, Label: "Ledger API"},
	}
}

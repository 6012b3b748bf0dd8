// Package book is the ledger offered as it is: a tenant names its accounts, and posts and holds
// money on them with an API key. Balances, limits and lines are those of package ledger. This one
// adds what a client needs around them: references, texts, and a list of events.
//
// A ledger with a bank account is also a tenant of package payment, which keeps its lines and payouts.
// The files bank*.go and payout*.go move their money.
//
// The door has checked the form of every input, encrypted its texts and hashed what is compared.
package book

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name: "book",
		Tables: []store.Shape{
			ledgers, keyRates, currencies, accountTexts, accountTags, events, allDetails, pages, reversals, transactionTags, references, permits, periods, blocks, payees, keyPermits,
			revisions, holdDetails, holdTags, parties, holdings, endedHoldings, screenings, screeningEvents, banks, listedLines, approvedSums,
		},
		Commands: []fsm.Handler{
			fsm.Handle(Create, create), fsm.Handle(IssueKey, issueKey), fsm.Handle(RevokeKey, revokeKey), fsm.Handle(AllowKey, allowKey),
			fsm.Handle(DefineCurrency, defineCurrency), fsm.Handle(OpenAccount, openAccount), fsm.Handle(ChangeAccount, changeAccount),
			fsm.Handle(Post, post), fsm.Handle(PostBatch, postBatch), fsm.Handle(Reverse, reverse),
			fsm.Handle(BeginImport, beginImport), fsm.Handle(ImportStep, importStep),
			fsm.Handle(PlaceHold, placeHold), fsm.Handle(CaptureHold, captureHold), fsm.Handle(ReleaseHold, releaseHold),
			fsm.Handle(AdjustHold, adjustHold), fsm.Handle(DefineCurrencyIn, defineCurrencyIn),
			fsm.Handle(AnnotateAccount, annotateAccount), fsm.Handle(AnnotateTransaction, annotateTransaction),
			fsm.Handle(PutParty, putParty), fsm.Handle(AskScreening, askScreening),
			fsm.Handle(ClosePeriod, closePeriod), fsm.Handle(HashBalances, hashBalances),
			fsm.Handle(Bind, bind), fsm.Handle(GiveReference, giveReference), fsm.Handle(BookLine, bookLine),
			fsm.Handle(OrderPayout, orderPayout), fsm.Handle(CancelPayout, cancelPayout), fsm.Handle(ApprovePayout, approvePayout), fsm.Handle(RejectPayout, rejectPayout),
		},
		Listens: []fsm.Listener{
			ledger.HoldExpired.Listen(holdExpired), screening.Changed.Listen(screened),
			payment.Offered.Listen(offered), payment.LineTouched.Listen(lineTouched), payment.Advanced.Listen(payoutAdvanced), payment.Concluded.Listen(concluded),
		},
		Invariants: []fsm.Invariant{
			{Name: "the transactions of ledgers are their entries", Check: detailsAddUp},
			{Name: "references lead to what has them", Check: referencesLead},
			{Name: "an account is stopped while one of its parties is not clear", Check: stopsFollowParties},
			{Name: "closed periods have the balances of their closing", Check: periodsHold},
			{Name: "the lines of a ledger's bank are listed in their state", Check: linesAreListed},
			{Name: "the transaction of a line moves the bound account by its amount", Check: linesMoveBoundAccounts},
			{Name: "the hold of a payout ends with it", Check: holdsFollowPayouts},
		},
	}
}

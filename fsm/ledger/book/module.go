// Package book is the ledger offered as it is: a tenant names its accounts, and posts and holds
// money on them with an API key. Balances, limits and lines are those of package ledger. This one
// adds what a client needs around them: references, texts, and a list of events.
//
// The door has checked the form of every input, encrypted its texts and hashed what is compared.
package book

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name: "book",
		Tables: []store.Shape{
			ledgers, keyRates, currencies, accountTexts, accountTags, events, allDetails, pages, reversals, transactionTags, references, permits, periods, blocks, payees, keyPermits,
			revisions, holdDetails, holdTags, parties, holdings, screenings, screeningEvents,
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
		},
		Listens: []fsm.Listener{ledger.HoldExpired.Listen(holdExpired), screening.Changed.Listen(screened)},
		Invariants: []fsm.Invariant{
			{Name: "the transactions of ledgers are their entries", Check: detailsAddUp},
			{Name: "references lead to what has them", Check: referencesLead},
			{Name: "an account is stopped while one of its parties is not clear", Check: stopsFollowParties},
			{Name: "closed periods have the balances of their closing", Check: periodsHold},
		},
	}
}

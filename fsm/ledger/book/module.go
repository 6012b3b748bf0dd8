// Package book implements the ledger API: a tenant opens named accounts, and uses an API key to post and hold money on
// them. Package ledger keeps the balances, limits and account lines. This package adds what a client needs around them:
// references, descriptions and metadata, and a list of events.
//
// Each bank account of a ledger is a tenant of package payment, which stores its statement lines and payouts. The
// files bank*.go and payout*.go post the money for both.
//
// Before a command gets here, the HTTP layer has validated the form of its input, encrypted its texts, and hashed the
// values that the command must compare. "Sealed" means encrypted in this way.
//
// An "entry" is an entry of the hash chain. Its "height" is its index plus one, and its "legs" are its
// net effects on each account.
package book

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/screening"
	"coffer/store"
)

// Module returns the tables, commands, listeners and invariants of this domain, for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name: "book",
		Tables: fsm.Tables{
			Bound:   []store.Shape{ledgers, currencies, periods, parties, holdings, banks, listedLines, virtualAccounts},
			Derived: []store.Shape{pages, reversals, refunds, blocks},
			Unbound: []store.Shape{
				keyRates, accountTexts, accountTags, events, allDetails, transactionTags, references, importPermits, payees,
				keyPermits, revisions, holdDetails, holdTags, endedHoldings, screenings, screeningEvents, approvedSums,
				unstated, indexStarts, lineSteps, undescribed, hiddenParties, inheritances,
			},
			Underived: map[store.Shape]string{
				periods:    "the times of closings, and closings that have no entry yet",
				allDetails: "descriptions, metadata, and how the legs of a transaction divide into postings",
				references: "the fingerprints by which a reference tells a repeated request, and the references of holds",
			},
		},
		Commands: []fsm.Handler{
			fsm.Handle(Create, create), fsm.Handle(IssueKey, issueKey), fsm.Handle(RevokeKey, revokeKey), fsm.Handle(AllowKey, allowKey),
			fsm.Handle(DefineCurrency, defineCurrency), fsm.Handle(OpenAccount, withoutTexts(openAccount)), fsm.Handle(ChangeAccount, withoutTexts(changeAccount)),
			fsm.Handle(Post, post), fsm.Handle(PostBatch, postBatch), fsm.Handle(Reverse, reverse),
			fsm.Handle(BeginImport, beginImport), fsm.Handle(ImportStep, importStep),
			fsm.Handle(PlaceHold, withoutTexts(placeHold)), fsm.Handle(CaptureHold, withoutTexts(captureHold)), fsm.Handle(ReleaseHold, withoutTexts(releaseHold)),
			fsm.Handle(AdjustHold, withoutTexts(adjustHold)), fsm.Handle(DefineCurrencyIn, defineCurrencyIn),
			fsm.Handle(AnnotateAccount, withoutTexts(annotateAccount)), fsm.Handle(AnnotateTransaction, annotateTransaction),
			fsm.Handle(PutParty, putParty), fsm.Handle(AskScreening, askScreening),
			fsm.Handle(ClosePeriod, closePeriod), fsm.Handle(HashBalances, hashBalances),
			fsm.Handle(Bind, bind), fsm.Handle(GiveReference, giveReference), fsm.Handle(BookLine, bookLine), fsm.Handle(UndoLine, undoLine),
			fsm.Handle(Retire, retire), fsm.Handle(Unbind, unbind), fsm.Handle(SetVirtualAccount, setVirtualAccount), fsm.Handle(RemoveVirtualAccount, removeVirtualAccount),
			fsm.Handle(OrderPayout, withoutTexts(orderPayout)), fsm.Handle(CancelPayout, withoutTexts(cancelPayout)),
			fsm.Handle(ApprovePayout, withoutTexts(approvePayout)), fsm.Handle(RejectPayout, withoutTexts(rejectPayout)),
		},
		Listens: []fsm.Listener{
			ledger.HoldExpired.Listen(onHoldExpired), screening.Changed.Listen(onScreeningChanged), payment.ReferenceEntered.Listen(onReferenceEntered),
			payment.Offered.Listen(onLineOffered), payment.LineTouched.Listen(onLineTouched), payment.Advanced.Listen(onPayoutAdvanced), payment.Concluded.Listen(onPaymentConcluded),
			payment.Moved.Listen(onPayoutMoved), fsm.HistoryCut.Listen(onRestored), fsm.Finalized.Listen(noteUndescribedHistory),
			fsm.ChecksSwitchedOn.Listen(reviewUncoveredLate),
		},
		Invariants: append([]fsm.Invariant{
			{Name: "an account is stopped while one of its parties is not clear", Check: checkStoppedAccounts},
			{Name: "the lines of a ledger's bank are listed in their state", Check: checkListedLines},
			{Name: "the transaction of a line moves the bound account by its amount", Check: checkLineTransactions},
			{Name: "a transaction that is listed as unstated has no line and no reversal", Check: checkUnstated},
			{Name: "the hold of a payout ends with it", Check: checkPayoutHolds},
		}, ledger.Invariants(Rules(), Stated)...),
	}
}

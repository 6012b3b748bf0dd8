package payment

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/screening"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name: "payment",
		Tables: fsm.Tables{
			Bound: []store.Shape{payments, unmatched, lines, standings, lostPayouts, heldCredits, bindings, reversals, openRecalls, traces},
			Unbound: []store.Shape{
				omissions, sums, batches, resumptions, splits, totals, statements,
				intakes, files, aliases, providerEntries, providerChecks, transits, releases, filePermits, originators, correctedAccounts,
				refusals, formerEntries, precedents, allowedFiles,
			},
		},
		Commands: []fsm.Handler{
			fsm.Handle(LeaveOut, leaveOut), fsm.Handle(FailLeftOut, failLeftOut), fsm.Handle(SupplyAddress, supplyAddress),
			fsm.Handle(RequestPayout, requestPayout), fsm.Handle(ApprovePayout, approvePayout),
			fsm.Handle(SettlePayout, settlePayout), fsm.Handle(RejectPayout, rejectPayout),
			fsm.Handle(ExportPayouts, exportPayouts), fsm.Handle(ResumeExports, resumeExports), fsm.Handle(ImportOutcomes, importOutcomes),
			fsm.Handle(RequeueBatch, requeueBatch), fsm.Handle(NoteRewrite, noteRewrite),
			fsm.Handle(DecideRevived, decideRevived), fsm.Handle(EnterReference, enterReference),
			fsm.Handle(RecordVerdicts, recordVerdicts), fsm.Handle(AllowFile, allowFile),
			fsm.Handle(SetACH, setACH), fsm.Handle(RecordACHAnswers, recordACHAnswers), fsm.Handle(AttachReturns, attachReturns),
			fsm.Handle(RecordLines, recordLines), fsm.Handle(GiveReference, giveReference),
			fsm.Handle(OpenCheckout, openCheckout), fsm.Handle(ExpireCheckouts, expireCheckouts),
			fsm.Handle(CreditReceipts, creditReceipts), fsm.Handle(ConfirmCheckout, confirmCheckout),
			fsm.Handle(SettleSandbox, settleSandbox), fsm.Handle(TakeBack, takeBack),
			fsm.Handle(CloseRefund, closeRefund), fsm.Handle(EndUnmatched, endUnmatched), fsm.Handle(ReopenLine, reopenLine),
			fsm.Handle(OrderPayout, orderPayout), fsm.Handle(PlaySandbox, playSandbox), fsm.Handle(BookByHand, bookByHand),
			fsm.Handle(PayUnclaimed, payUnclaimed), fsm.Handle(ClearLine, clearLine), fsm.Handle(BookProvider, bookProvider),
		},
		Listens: []fsm.Listener{identity.AccountDeleted.Listen(ownerDeleted), wallet.Closing.Listen(walletCloses),
			wallet.Returning.Listen(returns), wallet.Returned.Listen(returned), screening.Changed.Listen(screened), fsm.StateRestored.Listen(markRevived),
			fsm.ChecksSwitchedOn.Listen(markRevivedLate), fsm.ChecksSwitchedOn.Listen(openRecallsLate),
			fsm.Finishing.Listen(recordTraces)},
		Invariants: []fsm.Invariant{
			{Name: "what is on its way out is the sum of open payouts", Check: leavingAddsUp},
			{Name: "each line of a statement is booked, waits or was dealt with", Check: linesAddUp},
			{Name: "what accounts have as recalled is what waiting recalls withhold", Check: recallsAddUp},
			{Name: "payouts are counted by state", Check: sumsAddUp},
			{Name: "what limits expect is what open checkouts are for", Check: expectedAddsUp},
			{Name: "totals of rails are the sums of their payments", Check: totalsAddUp},
			{Name: "the accounts of Stripe hold what its entries say", Check: providerAddsUp},
		},
	}
}

package tasks

import (
	"cmp"
	"maps"
	"slices"
	"sync"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/clerk"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/modules"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/fsm/payment/unclaimed"
	"coffer/fsm/screening"
	"coffer/fsm/wallet"
	"coffer/http/api"
	"coffer/http/console"
)

// ownCodes word the refusals of all tasks for staff.
var ownCodes = api.Codes{
	clerk.ErrNoTask.Code:          {Message: "Staff cannot do this in the console."},
	clerk.ErrSwitchedOff.Code:     {Message: "Your role can do this only once an operator has set COFFER_STAFF_TASKS to 1."},
	clerk.ErrAsked.Code:           {Message: "A colleague has asked for something about this already. Approve or reject that request first."},
	clerk.ErrAccountState.Code:    {Message: "The account has been frozen, thawed or closed since."},
	clerk.ErrNamesLine.Code:       {Message: "A line of the statement waits under this reference. If it is that of the payout, match it with the payout."},
	approval.ErrStale.Code:        {Message: "The facts have changed since this was asked for. Look at the request again."},
	approval.ErrNotStale.Code:     {Message: "The request is not stale any more."},
	identity.ErrSecondPerson.Code: {Message: "Another person has to do this: you have asked for it, or the wallet is yours."},
	approval.ErrLapsed.Code:       {Message: "The person who has asked for this is suspended, or has lost the role or the second factor for it. It can only be rejected."},
	approval.ErrNotFound.Code:     {Message: "There is no such request."},
	payment.ErrPayoutState.Code:   {Message: "It has been decided since, or has ended."},
	fsm.ErrUnknownOperator.Code:   {Message: "This needs two operators, at a node."},
	fsm.ErrNotPermitted.Code:      {Message: "Staff cannot do this in the console."},
	fsm.ErrAlarmNotFound.Code:     {Message: "The alarm is not raised any more."},

	book.ErrReadOnly.Code:      {Message: "Another API keeps this ledger."},
	book.ErrInvalid.Code:       {Message: "The request is not valid."},
	book.ErrNoAccount.Code:     {Message: "The ledger has no such account."},
	book.ErrNoTransaction.Code: {Message: "The ledger has no such transaction."},
	book.ErrReversed.Code:      {Message: "The transaction is reversed already."},
	book.ErrReference.Code:     {Message: "Another transaction has this reference."},
	book.ErrFuture.Code:        {Message: "The date is after today in the ledger’s time zone."},
	book.ErrPeriodClosed.Code:  {Message: "The books are closed for this date. Book it on a later one."},
	book.ErrAssertion.Code:     {Message: "An account would not have the balance that was expected."},
	book.ErrNotClear.Code:      {Message: "Screening has not cleared this."},
	ledger.ErrCurrency.Code:    {Message: "The account cannot take this currency."},
	ledger.ErrFunds.Code:       {Message: "The account has too little available."},
	ledger.ErrFrozen.Code:      {Message: "The account is frozen, or the payment waits for screening."},
	ledger.ErrClosed.Code:      {Message: "The account is closed."},
	ledger.ErrCeiling.Code:     {Message: "The balance would exceed the account’s ceiling."},
	ledger.ErrTooLarge.Code:    {Message: "The books cannot take this amount."},
	ledger.ErrNotEmpty.Code:    {Message: "The account is not empty."},
	ledger.ErrUnfounded.Code:   {Message: "The hash chain is not founded yet."},

	book.ErrNoBank.Code:          {Message: "The ledger has no bank account."},
	book.ErrNoLine.Code:          {Message: "The ledger has no such line."},
	book.ErrLineEnded.Code:       {Message: "The line has been booked or dismissed since."},
	payment.ErrNoUnmatched.Code:  {Message: "The line has been booked or dismissed since."},
	book.ErrLineMismatch.Code:    {Message: "This does not explain the line’s amount. Each payout must still await its line, and a recall must be booked as far as its credit was. A credit whose recall is booked cannot be returned."},
	book.ErrBeyondLine.Code:      {Message: "This would move more than the line explains."},
	book.ErrHasLine.Code:         {Message: "The transaction stands for a booking of the bank. It cannot be matched again, and is corrected by an entry between other accounts."},
	payment.ErrRecallOpen.Code:   {Message: payment.RecallAdvice},
	payment.ErrNotDismissed.Code: {Message: "The line is not dismissed any more, or a payment has taken its place."},
	payment.ErrRecallEnded.Code:  {Message: payment.RecallEndedAdvice},
	payment.ErrLineScreened.Code: {Message: "The line waits for screening. Only the decision on its case lets it go on."},
	payment.ErrMayBePayout.Code:  {Message: "The account has a payout of about this amount, and would pay for it twice or get it back twice. Match the line with that payout, or say that it is none."},
	payment.ErrNoPayout.Code:     {Message: "The ledger has no such payout."},
	payment.ErrWalletClosed.Code: {Message: "The account to which the money returns is closed."},
	wallet.ErrRefConflict.Code:   {Message: "The bank’s reference is booked already, or is that of a line with another amount."},
	payment.ErrStatedBefore.Code: {Message: "A statement may have booked this money under another reference."},

	payment.ErrNotUnclaimed.Code:  {Message: "The money has left, or its owner can use it again."},
	payment.ErrUnclaimedHeld.Code: {Message: "Screening, a freeze, a hold, a partner’s debt or a restore keeps this money from leaving."},
	unclaimed.ErrNoDebit.Code:     {Message: "The debit has been booked since, or may be that of a payout which the books have."},
	unclaimed.ErrAmount.Code:      {Message: "That is more than is free to leave."},
	wallet.ErrNoRail.Code:         {Message: "This API has no bank account yet."},

	link.ErrNoLink.Code:     {Message: "This bank account has no link."},
	link.ErrNotHeld.Code:    {Message: "The file is not held any more."},
	link.ErrNotWaiting.Code: {Message: "The file has been accepted or dismissed since."},

	screening.ErrOtherImport.Code:  {Message: "The list has changed meanwhile, or the request is too old. Upload the files again."},
	screening.ErrShrinks.Code:      {Message: "The list would lose more than was confirmed."},
	screening.ErrTooManyLists.Code: {Message: "There are 16 lists already. Add the entries to one of them."},

	identity.ErrStepUp.Code:        {Message: "Give a new code of your second factor."},
	approval.ErrDecided.Code:       {Message: "The request has been decided, or has expired."},
	payment.ErrLineUnfit.Code:      {Message: "Only a credit can be credited or returned, and only a debit that names no open payout can be taken from a customer. A line can be booked as a payout only while that awaits it. A credit whose return has left before a restore can only be returned again."},
	payment.ErrAwaitsNoDebit.Code:  {Message: "One of the payouts is unknown, is named twice, is in another currency, or awaits no debit."},
	payment.ErrPartsMisfitted.Code: {Message: "The parts do not fit the line. Together they may not exceed it, a charge may be at most half of it, and nothing of a reversal may stay open. If the bank has rejected a payout of the batch, import that report first."},
	payment.ErrNoPayee.Code:        {Message: "No such customer, wallet, account or partner can take this currency."},
	wallet.ErrInactive.Code:        {Message: "The wallet is closed."},
}

// rejections are all that a request of staff can be answered.
var rejections = sync.OnceValue(func() fsm.Rejections {
	return slices.Concat(
		clerk.Do.Rejects, approval.ApproveWish.Rejects, approval.RenewWish.Rejects, approval.WithdrawWish.Rejects,
		fsm.Rejections{clerk.ErrAccountState, clerk.ErrNamesLine, fsm.ErrUnknownOperator}, modules.GuardedRejections(),
	)
})

// codes spell out the code of a rejection that has no words of its own.
var codes = sync.OnceValue(func() api.Codes {
	all := api.Codes{}
	for _, r := range rejections() {
		if r.Code != api.CodeForbidden {
			all[r.Code] = api.Answer{Message: console.Words(r.Code) + "."}
		}
	}
	maps.Copy(all, ownCodes)
	return all
})

// refusalWords says why a command would be refused.
func refusalWords(err error) string {
	r, refused := fsm.AsRejection(err)
	if !refused {
		return "It cannot be tried."
	}
	return cmp.Or(codes()[r.Code].Message, console.Words(r.Code)+".")
}

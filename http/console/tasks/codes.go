package tasks

import (
	"cmp"
	"maps"
	"slices"
	"strings"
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
	clerk.ErrNoTask.Code:          {Message: "Staff cannot carry out this action in the console. Ask an operator."},
	clerk.ErrSwitchedOff.Code:     {Message: "This action is switched off for your role. Ask an operator to run: coffer settings set COFFER_STAFF_TASKS 1."},
	clerk.ErrAsked.Code:           {Message: "A colleague’s request for the same item is already pending approval. Approve or reject that request first."},
	clerk.ErrAccountState.Code:    {Message: "The account has been frozen, unfrozen or closed in the meantime. Open the account to see its current status."},
	clerk.ErrNamesLine.Code:       {Message: "An unmatched statement line has this bank reference. If that line belongs to this payout, match the two under Reconciliation instead."},
	approval.ErrStale.Code:        {Message: "The data behind this request has changed since the request was made. Open the request again, and review what has changed."},
	approval.ErrNotStale.Code:     {Message: "The effect of this request matches its approval preview, so you do not need to request it again. Reload the page."},
	identity.ErrSecondPerson.Code: {Message: "Another person has to do this, because you made the request or it concerns your own wallet."},
	approval.ErrLapsed.Code:       {Message: "This request can only be rejected, because the person who made it is suspended, or no longer has the required role or two-factor authentication."},
	approval.ErrNotFound.Code:     {Message: "This approval request was not found. Reload the page."},
	payment.ErrPayoutState.Code:   {Message: "The payout’s status has changed in the meantime, and no longer allows this action. Open the payout to see its current status."},
	fsm.ErrUnknownOperator.Code:   {Message: "This action cannot be done in the console. Two operators must request and approve it on a node’s command line."},
	fsm.ErrNotPermitted.Code:      {Message: "Staff cannot carry out this action in the console. Ask an operator."},
	fsm.ErrAlarmNotFound.Code:     {Message: "This alarm is no longer active, so you do not need to disarm (clear) it."},

	book.ErrReadOnly.Code:        {Message: "This ledger belongs to a payment API, and can be changed only through that API."},
	book.ErrInvalid.Code:         {Message: "The ledger refused the request as invalid. Check the accounts, amounts and date."},
	book.ErrNoAccount.Code:       {Message: "The ledger has no such account. Check the account name."},
	book.ErrAccountExists.Code:   {Message: "The ledger already has an account with this name. Choose another name."},
	book.ErrUnknownCurrency.Code: {Message: "The ledger does not know this currency. Enter a code such as EUR, or one that the ledger’s application has defined."},
	book.ErrNoTransaction.Code:   {Message: "The ledger has no such transaction. Check the id or reference."},
	book.ErrReversed.Code:        {Message: "The transaction has already been reversed."},
	book.ErrReference.Code:       {Message: "Another transaction in this ledger already has this reference. Check whether it is the same payment."},
	book.ErrFuture.Code:          {Message: "The value date is in the future in the ledger’s time zone. Choose today or an earlier day."},
	book.ErrPeriodClosed.Code:    {Message: "The books are closed for this date. Choose a value date after the closed period."},
	book.ErrAssertion.Code:       {Message: "The transaction’s balance check failed: an account would not have the expected balance. Check the current balances."},
	book.ErrNotClear.Code:        {Message: "Sanctions screening has not cleared this payment or party. Ask a screening officer."},
	ledger.ErrCurrency.Code:      {Message: "The account is in a different currency. Choose an account in the currency of the amount."},
	ledger.ErrFunds.Code:         {Message: "The available balance of the account is too low for this amount."},
	ledger.ErrFrozen.Code:        {Message: "The account is frozen, or sanctions screening has not cleared the payment yet. Try again when that has changed."},
	ledger.ErrClosed.Code:        {Message: "The account is closed, so nothing can be booked to it."},
	ledger.ErrCeiling.Code:       {Message: "The balance would exceed the account’s ceiling, which is its maximum allowed balance."},
	ledger.ErrTooLarge.Code:      {Message: "The amount, or a balance that would result from it, exceeds the largest amount that the ledger can hold."},
	ledger.ErrNotEmpty.Code:      {Message: "The account still has a balance or open holds. Bring both to zero first."},
	ledger.ErrUnfounded.Code:     {Message: "The cluster has not finished initializing its hash chain, so nothing can be booked yet. Try again shortly, or ask an operator."},

	book.ErrNoBank.Code:          {Message: "The ledger has no bank account. An operator can add one with coffer payment bind."},
	book.ErrUnknownBank.Code:     {Message: "The ledger has no bank account of this name. The ledger’s page Bank accounts lists them."},
	payment.ErrStillInUse.Code:   {Message: "The bank account cannot be retired yet:"},
	payment.ErrRetired.Code:      {Message: "The bank account is retired, so no money can be sent from it. Book the line to a liability, and let your application pay that money out from another bank account."},
	book.ErrNoLine.Code:          {Message: "This statement line was not found in the ledger. Reload the page."},
	book.ErrLineEnded.Code:       {Message: "The statement line has been booked or dismissed in the meantime. Reload the page to see its status."},
	payment.ErrNoUnmatched.Code:  {Message: "The statement line has been booked or dismissed in the meantime. Reload the page to see its status."},
	book.ErrLineMismatch.Code:    {Message: "This booking does not fit the statement line. Check that the amounts add up to the line’s amount, and that no selected payout is already matched. If the books have a transfer between your own bank accounts already, match the line with its transaction. If the bank has recalled a credit, book the same amount for the recall as for the credit; that credit can then no longer be returned to its payer."},
	book.ErrBeyondLine.Code:      {Message: "This booking would move more money than the amount of the statement line. Reduce the amounts."},
	book.ErrHasLine.Code:         {Message: "The transaction is already matched to a bank statement line, so it cannot be matched again or reversed. If that match is wrong, a treasurer can undo it on the page of that line."},
	book.ErrTransferBooked.Code:  {Message: "A transfer of this amount between these bank accounts is already booked from a bank statement. If this is another transfer, book it from its statement line once that is imported."},
	book.ErrLineUndone.Code:      {Message: "Staff have undone this statement line, so only staff can resolve it."},
	book.ErrLineNotBooked.Code:   {Message: "The statement line is not booked or matched, so there is nothing to undo. Reload the page to see its status."},
	book.ErrLineFinal.Code:       {Message: "This statement line is final, so only a journal entry can correct a mistake in it:"},
	payment.ErrRecallOpen.Code:   {Message: payment.RecallAdvice},
	payment.ErrNotDismissed.Code: {Message: "The statement line cannot be reopened: it is no longer dismissed, or a payment has been booked in its place."},
	payment.ErrRecallEnded.Code:  {Message: payment.RecallEndedAdvice},
	payment.ErrLineScreened.Code: {Message: "Sanctions screening has not cleared the statement line yet. Try again when it has."},
	payment.ErrMayBePayout.Code:  {Message: "This statement line may belong to a payout of about the same amount from this account, so booking it could debit or refund the account twice. Match the line with that payout, or confirm in the form that the line is not that payout."},
	payment.ErrNotRequeued.Code:  {Message: "The payouts of this file cannot return to the queue:"},
	payment.ErrNoPayout.Code:     {Message: "The ledger has no such payout. Check the id or reference."},
	payment.ErrWalletClosed.Code: {Message: "The money cannot be refunded, because the account that it would return to is closed."},
	wallet.ErrRefConflict.Code:   {Message: "This bank reference has already been booked, or belongs to a statement line with a different amount. Check the reference."},
	payment.ErrStatedBefore.Code: {Message: "This money may already have been booked from a bank statement, under another reference. Check the recent statement lines."},

	payment.ErrNotUnclaimed.Code:  {Message: "This money is no longer unclaimed: it has been paid out, or its owner can access it again."},
	payment.ErrUnclaimedHeld.Code: {Message: "This unclaimed money cannot be paid out now, because of sanctions screening, a freeze, a hold, a partner’s debt, or a possible earlier payout whose record was lost in a restore. Open the item in the queue again to see which applies."},
	unclaimed.ErrNoDebit.Code:     {Message: "This bank debit cannot be booked against the unclaimed money: it has been booked in the meantime, or may belong to a payout that is already in the books."},
	unclaimed.ErrAmount.Code:      {Message: "The amount is more than the unclaimed money that is available, excluding holds. Enter a smaller amount."},
	wallet.ErrNoRail.Code:         {Message: "This payment API has no bank account yet. An operator can add one in the API’s setting whose name ends in _BANK_ACCOUNT."},

	link.ErrNoLink.Code:     {Message: "This bank account has no bank connection. An operator can set one up with coffer payment link set."},
	link.ErrNotHeld.Code:    {Message: "The bank file is no longer held for review, so it cannot be accepted. Reload the page to see its status."},
	link.ErrNotWaiting.Code: {Message: "The bank file has been accepted or dismissed in the meantime."},

	screening.ErrOtherImport.Code:  {Message: "The sanctions list has changed in the meantime, or the request is too old. Upload the files again."},
	screening.ErrShrinks.Code:      {Message: "This import would remove more entries from the sanctions list than was confirmed at the upload. Check that the files are complete, and upload them again."},
	screening.ErrTooManyLists.Code: {Message: "The limit of 16 sanctions lists is reached. Add the entries to an existing list."},

	identity.ErrStepUp.Code:        {Message: "Enter a new code from your authenticator app."},
	approval.ErrDecided.Code:       {Message: "This request has already been approved or rejected, or has expired. Reload the page to see its status."},
	payment.ErrLineUnfit.Code:      {Message: "This action does not fit this statement line; choose another. Only an incoming payment can be credited or returned. A debit can be charged to a customer only if it refers to no open payout. A line can be matched with a payout only while that payout is waiting for such a debit or credit. An incoming payment that was returned before a backup was restored can only be returned again."},
	payment.ErrAwaitsNoDebit.Code:  {Message: "One of the selected payouts is unknown, is listed twice, is in another currency, or is not waiting to be debited by the bank. Check your selection."},
	payment.ErrPartsMisfitted.Code: {Message: "The amounts do not fit the statement line. Their sum must not exceed the line’s amount, a bank charge can be at most half of that amount, and a reversal must be assigned in full. If the bank has rejected a payout of the batch, import the bank’s status report first."},
	payment.ErrNoPayee.Code:        {Message: "The customer, wallet, account or partner was not found, or cannot receive this currency. Check what you entered."},
	wallet.ErrInactive.Code:        {Message: "The wallet is closed, so nothing can be booked to it."},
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

// RefusalWords says why a command would be refused.
func RefusalWords(err error) string {
	r, refused := fsm.AsRejection(err)
	if !refused {
		return "Coffer could not calculate a preview of this request. Reload the page."
	}
	words := cmp.Or(codes()[r.Code].Message, console.Words(r.Code)+".")
	if strings.HasSuffix(words, ":") { // The reason completes such a message.
		return words + " " + api.Reason(r) + "."
	}
	if account, isNamed := r.Detail("account"); isNamed && account.Text != "" {
		return words + " This concerns the account " + account.Text + "."
	}
	return words
}

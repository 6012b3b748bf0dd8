package payment

import (
	"coffer/fsm"
	"coffer/fsm/screening"
	"coffer/store"
)

// OwnTransfer is the reason why a line is unmatched whose counterparty is another bank account of its ledger, for as long as
// that account's statements lack the other side of the transfer.
const OwnTransfer = "own_transfer"

// TransferDays is by how many days the dates of a transfer between a ledger's own bank accounts may differ: those of its
// debit, its credit and its transaction.
const TransferDays = 10

// IsOwnTransfer reports whether the line moves money from or to another bank account of its ledger.
func (l *Line) IsOwnTransfer() bool { return l.Counterpart != "" && !l.Reversal && !l.Batch }

// WaitingTransfer returns the oldest line of the clue's bank account and amount that is dated near a day, and waits for the
// other side of its transfer with the tenant counterpart.
func WaitingTransfer(r store.Reader, c Clue, counterpart string, near Day) (Line, bool) {
	for _, first := range [...]Day{near.Plus(-TransferDays), 0} { // Undated lines without a reference are listed under day zero.
		last := first
		if first != 0 {
			last = near.Plus(TransferDays)
		}
		for l := range Lines(r, c, first, last) {
			isNear := near.Plus(-TransferDays) <= l.Day && l.Day <= near.Plus(TransferDays)
			if isNear && l.Counterpart == counterpart && l.awaitsOtherSide(r) {
				return l, true
			}
		}
	}
	return Line{}, false
}

// awaitsOtherSide asks screening only whether it stops the line. A credit has the reason OwnTransfer only after it has passed
// the check of its import, so a later check that is still due need not hold it up.
func (l *Line) awaitsOtherSide(r store.Reader) bool {
	u, isSetAside := FindUnmatched(r, l.Tenant, Bank, l.External)
	isUntouched := isSetAside && u.Waits() && u.Reason == OwnTransfer && !u.Reopened
	return isUntouched && !screening.Stops(r, u.ID) && !u.MustGoBack(r)
}

// MatchTransfer resolves a line that WaitingTransfer has returned, by the transaction of its transfer.
func (l *Line) MatchTransfer(ctx *fsm.Context, transaction string) {
	u := l.unmatched()
	endWait(ctx, externalOf(l.Tenant, Bank, l.External), u.Amount, u.Currency)
	u.Posted(ctx, transaction)
}

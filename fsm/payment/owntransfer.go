package payment

import (
	"iter"
	"slices"

	"coffer/fsm"
	"coffer/fsm/screening"
	"coffer/store"
)

// OwnTransfer is the reason why a line is unmatched whose counterparty is another bank account of its ledger, for as long as
// that account's statements lack the other side of the transfer.
const OwnTransfer = "own_transfer"

// MaybeOwnTransfer is the reason why a credit with a deposit reference is unmatched, if its bank names no payer's account and
// the ledger has signs that the firm has forwarded that money from another of its bank accounts.
const MaybeOwnTransfer = "maybe_own_transfer"

// TransferDays is by how many days the dates of a transfer between a ledger's own bank accounts may differ: those of its
// debit, its credit and its transaction.
const TransferDays = 10

// IsOwnTransfer reports whether the line moves money from or to another bank account of its ledger.
func (l *Line) IsOwnTransfer() bool { return l.Counterpart != "" && !l.Reversal && !l.Batch }

// LinesNear iterates over the lines of the clue's bank account and amount that are dated within TransferDays of a day.
func LinesNear(r store.Reader, c Clue, near Day) iter.Seq[Line] {
	first, last := near.Plus(-TransferDays), near.Plus(TransferDays)
	return func(yield func(Line) bool) {
		for _, days := range [...][2]Day{{first, last}, {0, 0}} { // Undated lines without a reference are listed under day zero.
			for l := range Lines(r, c, days[0], days[1]) {
				if first <= l.Day && l.Day <= last && !yield(l) {
					return
				}
			}
		}
	}
}

// WaitingTransfer returns the oldest line of the clue's bank account and amount that is dated near a day, and waits for the
// other side of its transfer with the tenant counterpart.
func WaitingTransfer(r store.Reader, c Clue, counterpart string, near Day) (Line, bool) {
	for l := range LinesNear(r, c, near) {
		if l.Counterpart == counterpart && l.awaitsOtherSide(r) {
			return l, true
		}
	}
	return Line{}, false
}

// MayBeForwarded reports whether a credit with a deposit reference may be the firm's own transfer instead, whose text quotes
// that reference. That is so if the bank does not say from which account the money has come, and another bank account of the
// ledger has a debit or a deposit near that day with the same amount and reference.
func (l *Line) MayBeForwarded(r store.Reader) bool {
	isTwinAt := func(tenant string) bool { return tenant != l.Tenant && l.isQuotedAt(r, tenant) }
	return l.Party == 0 && slices.ContainsFunc(TenantsOf(r, l.Ledger()), isTwinAt)
}

func (l *Line) isQuotedAt(r store.Reader, tenant string) bool {
	for offset := -TransferDays; offset <= TransferDays; offset++ {
		for _, other := range LinesNaming(r, tenant, l.Names, l.Day.Plus(offset)) {
			hasAmount := other.Amount == l.Amount || other.Amount == -l.Amount
			if hasAmount && other.Currency == l.Currency && !other.Reversal {
				return true
			}
		}
	}
	return false
}

// CreditTakenForDeposit is for a debit that is about to become a transfer to the bank account of a tenant. It returns a credit
// there that may be the other side of that transfer, but was booked by the deposit reference that both lines quote. It returns
// none if an unmatched credit could be the other side.
func (l *Line) CreditTakenForDeposit(r store.Reader, tenant string) (deposit Line, found bool) {
	if l.Amount > 0 || l.Names == 0 {
		return Line{}, false
	}
	for credit := range LinesNear(r, Clue{Tenant: tenant, Currency: l.Currency, Amount: -l.Amount}, l.Day) {
		u, _ := FindUnmatched(r, tenant, Bank, credit.External)
		if u.Waits() {
			return Line{}, false
		}
		isDeposit := u.Cleared == AsPosted && u.Reference != "" && u.Reason == ""
		if isDeposit && credit.Party == 0 && credit.Names == l.Names {
			deposit, found = credit, true
		}
	}
	return deposit, found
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

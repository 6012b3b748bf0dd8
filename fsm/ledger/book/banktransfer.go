package book

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// A transfer between two bank accounts of a ledger is one transaction with two statement lines, one at each bank. If the
// application or staff have posted that transaction, each line is matched with it. Otherwise Coffer posts it once it has both
// lines, and each names the other bank account as its counterparty. One line alone is never posted, because the books may
// have the other side in a way that this line does not show.

// offerTransfer matches or posts a line whose counterparty is another bank account of the ledger. Otherwise the line waits
// with the reason payment.OwnTransfer.
func (b *Bank) offerTransfer(ctx *fsm.Context, o *payment.Offer) error {
	l := o.Line
	o.Reason = payment.OwnTransfer
	if posted, found := b.unstatedTransfer(ctx, l, l.Counterpart); found {
		o.Transaction = posted.transactionID(ctx)
		return nil
	}
	other, _ := banks.Get(ctx, store.Text(l.Counterpart))
	there, hasCurrency := other.In(l.Currency)
	otherLine, isWaiting := payment.WaitingTransfer(ctx, payment.Clue{Tenant: other.Tenant, Currency: l.Currency, Amount: -l.Amount}, b.Tenant, l.Day)
	amount := max(l.Amount, -l.Amount)
	if !hasCurrency || !isWaiting || amount > ledger.MaxAmount || b.mayHaveOtherwise(ctx, l) || other.mayHaveOtherwise(ctx, &otherLine) {
		return nil
	}
	here, _ := b.In(l.Currency)
	posting := ledger.Posting{Debit: here.ID, Credit: there.ID, Amount: amount}
	if l.Amount < 0 {
		posting = ledger.Posting{Debit: there.ID, Credit: here.ID, Amount: amount}
	}
	done, err := postBankMovement(ctx, l, posting, ledger.Text(lineMember, string(l.ID())))
	if refusal, refused := fsm.AsRejection(err); refused {
		o.Reason = refusal.Code
		return nil
	}
	o.Transaction = done.ID
	return err
}

// unstatedNear returns the oldest indexed transaction that fits, has the amount of a line of the bank account, and is dated
// near it.
func (b *Bank) unstatedNear(r store.Reader, l *payment.Line, fits func(*Unstated) bool) (Unstated, bool) {
	bound, _ := b.In(l.Currency)
	first, last := ledgerDay(l.Day.Plus(-payment.TransferDays)), ledgerDay(l.Day.Plus(payment.TransferDays))
	for _, u := range unstatedByAmount.Scan(r, amountOn(bound.ID, l.Amount), nil) {
		if first <= u.Day && u.Day <= last && fits(&u) {
			return u, true
		}
	}
	return Unstated{}, false
}

// unstatedTransfer returns a transfer with the tenant counterpart that the books have, and that may be the line's. It leaves
// out what is archived, because an import must not depend on the archive.
func (b *Bank) unstatedTransfer(r store.Reader, l *payment.Line, counterpart string) (Unstated, bool) {
	return b.unstatedNear(r, l, func(u *Unstated) bool { return u.Counterpart == counterpart && !ledger.ArchivedAt(r, u.Height) })
}

// mayHaveOtherwise reports whether the books may have a line's money in another form than a transfer: in a transaction
// without a line, such as one through a clearing account, or in a payout whose id the bank has dropped.
func (b *Bank) mayHaveOtherwise(r store.Reader, l *payment.Line) bool {
	if _, isPosted := b.unstatedNear(r, l, func(*Unstated) bool { return true }); isPosted {
		return true
	}
	for _, p := range payment.PayoutsIn(store.Ascending, r, b.Tenant, payment.Submitted, nil) {
		if p.Currency == l.Currency && p.Amount == -l.Amount {
			return true
		}
	}
	return false
}

// matchOtherSide is called when a line has got a transaction. If that is a transfer whose line at the other bank is waiting
// for this one, it matches that line too.
func (l *ListedLine) matchOtherSide(ctx *fsm.Context) {
	if !payment.HasSeveralAccounts(ctx, l.Tenant) {
		return
	}
	for _, other := range BanksOf(ctx, l.Ledger()) {
		for _, bound := range other.Accounts {
			side := Unstated{Account: bound.ID, Day: l.PostedOn, Height: ledger.HeightOf(l.State.Transaction)}
			side, _ = unstated.Get(ctx, side.key())
			if side.Counterpart != l.Tenant {
				continue
			}
			clue := payment.Clue{Tenant: other.Tenant, Currency: bound.Currency, Amount: side.Amount}
			if waiting, found := payment.WaitingTransfer(ctx, clue, l.Tenant, l.Day); found {
				waiting.MatchTransfer(ctx, l.State.Transaction)
			}
		}
	}
}

// counterpartOf returns the tenant of another bank account that a transaction moves in the opposite direction, or "" if the
// transaction is no transfer between the ledger's bank accounts. The function moved says by how much the transaction changes a
// bound account, and amount is that change at b.
func (b *Bank) counterpartOf(all []Bank, amount ledger.Amount, moved func(*Bank, BoundAccount) ledger.Amount) string {
	for i := range all {
		if all[i].Tenant == b.Tenant {
			continue
		}
		for _, bound := range all[i].Accounts {
			if there := moved(&all[i], bound); there != 0 && (there < 0) != (amount < 0) {
				return all[i].Tenant
			}
		}
	}
	return ""
}

// Counterpart returns the tenant of the other bank account, if the legs are those of a transfer that changes this bank
// account in the given currency. Otherwise it returns "".
func (b *Bank) Counterpart(r store.Reader, legs []ledger.Leg, currency string) string {
	amount := b.Movement(legs, currency)
	if amount == 0 {
		return ""
	}
	return b.counterpartOf(BanksOf(r, b.Ledger()), amount, func(other *Bank, bound BoundAccount) ledger.Amount {
		return other.Movement(legs, bound.Currency)
	})
}

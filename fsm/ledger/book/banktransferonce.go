package book

import (
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// A transfer between two bank accounts of a ledger can reach the books in four ways: from the application, from staff, from
// its two lines, or as a supposed deposit. This file keeps a second way from booking what a first one has booked.

// ErrTransferBooked refuses a transaction that repeats a transfer which was booked from a statement line. Its detail
// "transactionId" names that booking.
var ErrTransferBooked = fsm.Reject(fsm.Conflict, "transfer_already_booked")

// checkTransferNotBooked refuses a transfer between two bank accounts, if the latest one of that amount near its day was
// booked from a statement line. Refusing a different transfer loses nothing, because its own lines will come. A forced
// transaction is not checked, and it becomes the latest transfer, so the application's later ones pass again.
func (c *postingContext) checkTransferNotBooked(t *ledger.Transaction) error {
	if c.ctx.Version < payment.BankAccountsVersion || t.Overdraft || c.hasLineAt != nil {
		return nil
	}
	all := c.bankAccounts()
	if len(all) < 2 || slices.ContainsFunc(t.Private, namesOriginal) {
		return nil
	}
	moved := func(_ *Bank, bound BoundAccount) ledger.Amount { return netDebitOf(t.Postings, bound.ID) }
	for i := range all {
		b := &all[i]
		for _, bound := range b.Accounts {
			amount := moved(b, bound)
			if amount == 0 {
				continue
			}
			side := payment.Line{Day: BankDayOf(t.Day), Amount: amount, Currency: bound.Currency, Counterpart: b.counterpartOf(all, amount, moved)}
			if booking, isBooked := b.latestTransferIfBooked(c.ctx, &side); isBooked {
				return ErrTransferBooked.With(field("postings"), fsm.Text("transactionId", booking))
			}
		}
	}
	return nil
}

func namesOriginal(m ledger.Member) bool { return m.Name == reversesMember || m.Name == refundsMember }

// latestTransferIfBooked looks for the latest transfer that would give the bank account a line like side. It returns the id of
// its transaction, if that was posted for a statement line. It does not read the archive.
func (b *Bank) latestTransferIfBooked(r store.Reader, side *payment.Line) (transaction string, isBooked bool) {
	if side.Counterpart == "" {
		return "", false
	}
	var latest uint64
	b.unstatedNear(r, side, func(u *Unstated) bool {
		if u.Counterpart == side.Counterpart {
			latest = max(latest, u.Height)
		}
		return false
	})
	for l := range payment.LinesNear(r, payment.Clue{Tenant: b.Tenant, Currency: side.Currency, Amount: side.Amount}, side.Day) {
		listed, _ := listedLines.Get(r, lineIn(b.Tenant, l.Number))
		height := ledger.HeightOf(listed.State.Transaction)
		if height <= latest || ledger.ArchivedAt(r, height) {
			continue
		}
		f := ledger.FactAt(r, height-1)
		if b.Counterpart(r, f.Legs, side.Currency) == side.Counterpart {
			latest = height
			transaction = f.TransactionID()
			isBooked = f.PrivateText(lineMember) != ""
		}
	}
	return transaction, isBooked
}

// mayBeForwarded reports whether a credit with a deposit reference may be the firm's own transfer instead, whose text quotes
// that reference. That is possible only if the bank does not say from which account the money has come.
func (b *Bank) mayBeForwarded(r store.Reader, credit *payment.Line) bool {
	if credit.Party != 0 || !payment.HasSeveralAccounts(r, b.Tenant) {
		return false
	}
	if _, isPosted := b.unstatedNear(r, credit, func(u *Unstated) bool { return u.Counterpart != "" }); isPosted {
		return true
	}
	return credit.HasTwinAtOtherBank(r)
}

// checkTransferIsNew refuses postings that would book a transfer between two bank accounts a second time: the books have such
// a transfer already, and it still lacks its line at this bank.
func (w *waitingLine) checkTransferIsNew(r store.Reader, postings []Posting) error {
	for _, other := range BanksOf(r, w.bank.Ledger()) {
		if other.Tenant == w.bank.Tenant || !other.isMovedBy(r, postings) {
			continue
		}
		if posted, found := w.bank.unstatedTransfer(r, &w.line, other.Tenant); found {
			reason := fmt.Sprintf("would book a transfer with the bank account %s again, which the books have as %s; match the line with that transaction instead",
				other.Name(), posted.transactionID(r))
			return ErrLineMismatch.With(field("postings"), fsm.Text("reason", reason))
		}
		if deposit, found := w.line.CreditTakenForDeposit(r, other.Tenant); found {
			reason := fmt.Sprintf("would book a transfer to the bank account %s, whose credit %s of this amount is booked as a deposit; "+
				"if that credit is this transfer, undo it first, and otherwise book the transfer from its own credit once that is imported", other.Name(), deposit.External)
			return ErrLineMismatch.With(field("postings"), fsm.Text("reason", reason))
		}
	}
	return nil
}

func (b *Bank) isMovedBy(r store.Reader, postings []Posting) bool {
	for _, bound := range b.Accounts {
		if netDebit(postings, ledger.NameOf(r, bound.ID)) != 0 {
			return true
		}
	}
	return false
}

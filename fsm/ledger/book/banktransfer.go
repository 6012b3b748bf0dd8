package book

import (
	"iter"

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
		if _, isDeposit := b.depositForTransfer(ctx, l, posted); !isDeposit {
			o.Transaction = posted
		}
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

// unstatedOfAmount iterates over the indexed transactions that have the amount of a line of the bank account, oldest first.
func (b *Bank) unstatedOfAmount(r store.Reader, l *payment.Line) iter.Seq2[store.Cursor, Unstated] {
	bound, _ := b.In(l.Currency)
	return unstatedByAmount.Scan(r, amountOn(bound.ID, l.Amount), nil)
}

// unstatedNear is like unstatedOfAmount, for the transactions that are dated near the line.
func (b *Bank) unstatedNear(r store.Reader, l *payment.Line) iter.Seq[Unstated] {
	return func(yield func(Unstated) bool) {
		first, last := transferDays(l)
		for _, u := range b.unstatedOfAmount(r, l) {
			if first <= u.Day && u.Day <= last && !yield(u) {
				return
			}
		}
	}
}

// unindexedNear iterates over the unstated transactions that are dated near a line, and that the index lacks because they were
// posted before the bank account was bound, or before version 6. It reads all of the account's lines from those days, from the
// archive if they are there. It reads nothing for a line that is dated well after the start of the index.
func (b *Bank) unindexedNear(r store.Reader, l *payment.Line) iter.Seq[Unstated] {
	return func(yield func(Unstated) bool) {
		first, last := transferDays(l)
		SearchUnstated(r, b.Tenant, l.Currency, l.Day).walkUnindexed(first, last, yield)
	}
}

// unindexedForImport is unindexedNear for an import. It yields nothing for the main account, which may have too many lines to read
// for each line of a statement. That hides no complete transfer, because one side of each is another bank account.
func (b *Bank) unindexedForImport(r store.Reader, l *payment.Line) iter.Seq[Unstated] {
	if b.Name() == payment.MainAccount {
		return func(func(Unstated) bool) {}
	}
	return b.unindexedNear(r, l)
}

// heightsOfLines iterates over the heights of the transactions of those lines that payment.LinesNear finds.
func heightsOfLines(r store.Reader, c payment.Clue, near payment.Day) iter.Seq[uint64] {
	return func(yield func(uint64) bool) {
		for l := range payment.LinesNear(r, c, near) {
			listed, _ := listedLines.Get(r, lineIn(c.Tenant, l.Number))
			if listed.State.Transaction != "" && !yield(ledger.HeightOf(listed.State.Transaction)) {
				return
			}
		}
	}
}

// unstatedTransfer returns the id of a transfer with the tenant counterpart that the books have, and that may be the line's.
// It is for imports, so it leaves out archived transactions.
func (b *Bank) unstatedTransfer(r store.Reader, l *payment.Line, counterpart string) (transaction string, found bool) {
	for height := range b.transferCandidates(r, l, counterpart) {
		if ledger.ArchivedAt(r, height) {
			continue
		}
		if posted, fits := b.transferAt(r, height, l, counterpart); fits {
			return posted, true
		}
	}
	return "", false
}

// transferAt returns the id of the transaction at a height, and whether it is a transfer with the tenant counterpart that has the
// amount of a line and still lacks its line at this bank. It reads the archive if the transaction is there.
func (b *Bank) transferAt(r store.Reader, height uint64, l *payment.Line, counterpart string) (transaction string, fits bool) {
	if !IsUnstated(r, b.Tenant, height) {
		return "", false
	}
	f := ledger.FactAt(r, height-1)
	return f.TransactionID(), b.Counterpart(r, f.Legs, l.Currency) == counterpart && b.Moves(f.Legs, l.Amount, l.Currency)
}

// transferCandidates iterates over the heights of the transactions that may be the transfer of a line. Those dated near the line
// come first. One with another date counts too, unless it belongs to the opening balance.
//
// The index of unstated transactions lacks a transfer that was posted before the bank account was bound. Such a transfer is
// found through its line at the other bank, or among the account lines of a further bank account, which are few at that time.
func (b *Bank) transferCandidates(r store.Reader, l *payment.Line, counterpart string) iter.Seq[uint64] {
	return func(yield func(uint64) bool) {
		for u := range b.unstatedNear(r, l) {
			if !yield(u.Height) {
				return
			}
		}
		for height := range heightsOfLines(r, payment.Clue{Tenant: counterpart, Currency: l.Currency, Amount: -l.Amount}, l.Day) {
			if !yield(height) {
				return
			}
		}
		search := SearchUnstated(r, b.Tenant, l.Currency, l.Day)
		for _, u := range b.unstatedOfAmount(r, l) {
			if !search.IsOpening(&u) && !yield(u.Height) {
				return
			}
		}
		for u := range b.unindexedForImport(r, l) {
			if !yield(u.Height) {
				return
			}
		}
	}
}

// transferDays returns the first and the last value date that the transfer of a line may have.
func transferDays(l *payment.Line) (first, last ledger.Day) {
	return ledgerDay(l.Day.Plus(-payment.TransferDays)), ledgerDay(l.Day.Plus(payment.TransferDays))
}

// mayHaveOtherwise reports whether the books may have a line's money in another form than a transfer: in a transaction
// without a line, such as one through a clearing account, or in a payout whose id the bank has dropped. An archived transaction
// counts whatever its date, because an import cannot read whether it is the transfer.
func (b *Bank) mayHaveOtherwise(r store.Reader, l *payment.Line) bool {
	for range b.unstatedNear(r, l) {
		return true
	}
	search := SearchUnstated(r, b.Tenant, l.Currency, l.Day)
	for _, u := range b.unstatedOfAmount(r, l) {
		if ledger.ArchivedAt(r, u.Height) && !search.IsOpening(&u) {
			return true
		}
	}
	for _, p := range payment.PayoutsIn(store.Ascending, r, b.Tenant, payment.Submitted, nil) {
		if p.Currency == l.Currency && p.Amount == -l.Amount {
			return true
		}
	}
	for u := range b.unindexedForImport(r, l) {
		if u.Amount == l.Amount {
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
	height := ledger.HeightOf(l.State.Transaction)
	f := ledger.FactAt(ctx, height-1)
	for _, other := range BanksOf(ctx, l.Ledger()) {
		for _, bound := range other.Accounts {
			if other.Counterpart(ctx, f.Legs, bound.Currency) != l.Tenant || !IsUnstated(ctx, other.Tenant, height) {
				continue
			}
			clue := payment.Clue{Tenant: other.Tenant, Currency: bound.Currency, Amount: other.Movement(f.Legs, bound.Currency)}
			if waiting, found := payment.WaitingTransfer(ctx, clue, l.Tenant, l.Day); found {
				waiting.MatchTransfer(ctx, l.State.Transaction)
			}
		}
	}
}

// Counterpart returns the tenant of the other bank account, if the legs are those of a transfer that changes this bank
// account in the given currency. Otherwise it returns "".
func (b *Bank) Counterpart(r store.Reader, legs []ledger.Leg, currency string) string {
	amount := b.Movement(legs, currency)
	if amount == 0 {
		return ""
	}
	for _, other := range BanksOf(r, b.Ledger()) {
		for _, bound := range other.Accounts {
			there := other.Movement(legs, bound.Currency)
			if other.Tenant != b.Tenant && there != 0 && (there < 0) != (amount < 0) {
				return other.Tenant
			}
		}
	}
	return ""
}

// CounterpartAt is Counterpart for the transaction at a height. It returns "" for an archived one, because an import must not
// depend on the archive.
func (b *Bank) CounterpartAt(r store.Reader, height uint64, currency string) string {
	if ledger.ArchivedAt(r, height) {
		return ""
	}
	return b.Counterpart(r, ledger.FactAt(r, height-1).Legs, currency)
}

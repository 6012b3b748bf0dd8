package book

import (
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/money"
	"coffer/fsm/payment"
	"coffer/store"
)

// Movement returns the amount by which the legs of a transaction change the bound account of a currency. The result has
// the sign of a statement line: it is positive for money that comes in.
func (b *Bank) Movement(legs []ledger.Leg, currency string) ledger.Amount {
	bound, _ := b.In(currency)
	for _, leg := range legs {
		if leg.Account == bound.ID {
			return -leg.Net
		}
	}
	return 0
}

// noteMatched adds the transaction that gets or loses a line, with its accounts and amounts, to the command's effects, so
// that an approver sees it. It does nothing unless effects are being recorded.
func noteMatched(ctx *fsm.Context, f *ledger.Fact, isMatched bool) {
	if !ctx.IsRecording() {
		return
	}
	o := fsm.Object{Kind: fsm.TransactionKind, ID: f.TransactionID()}
	for _, leg := range f.Legs {
		a, _ := ledger.Get(ctx, leg.Account)
		decimals, _ := Decimals(ctx, a.Tenant, a.Currency)
		side := "has credited"
		if leg.Net < 0 {
			side = "has debited"
		}
		amount := money.Grouped(money.FormatDecimal(int64(max(leg.Net, -leg.Net)), decimals))
		o.Fields = append(o.Fields, fsm.Field{Name: side, Value: fmt.Sprintf("%s with %s %s", ledger.NameOf(ctx, a.ID), amount, a.Currency)})
	}
	if reversals.Has(ctx, store.Uint64(f.Entry.Index+1)) {
		o.Fields = append(o.Fields, fsm.Flag("reversed", true))
	}
	matched := fsm.Flag("matched", isMatched)
	matched.Changes = true
	matched.Before = fsm.Flag("matched", !isMatched).Value
	o.Fields = append(o.Fields, matched)
	ctx.NoteObject(o)
}

// asMismatch translates the rejections by which package payment reports an unsuitable line or unsuitable pieces into the
// ledger API's ErrLineMismatch. It returns any other error unchanged.
func asMismatch(err error) error {
	if payment.ErrLineUnfit.Is(err) || payment.ErrPartsMisfitted.Is(err) {
		return ErrLineMismatch
	}
	return err
}

// bookPieces divides the line into pieces, as LineBooking.Cut describes. It books each piece as a line of its own, so
// each piece passes the same checks of its transaction or postings as a whole line.
func (w *waitingLine) bookPieces(ctx *fsm.Context, c *LineBooking) error {
	var amounts []ledger.Amount
	var bookings []LineBooking
	for _, id := range c.Transactions {
		f, err := FindEntry(ctx, w.bank.Ledger(), id)
		if err != nil {
			return err
		}
		amounts = append(amounts, w.bank.Movement(f.Legs, w.line.Currency))
		bookings = append(bookings, LineBooking{Transaction: id, NoPayout: c.NoPayout})
	}
	if len(c.Postings) > 0 {
		bound, _ := w.bank.In(w.line.Currency)
		amounts = append(amounts, netDebit(c.Postings, ledger.NameOf(ctx, bound.ID)))
		bookings = append(bookings, LineBooking{Postings: c.Postings, Offset: c.Offset, NoPayout: c.NoPayout})
	}
	pieces, err := w.line.Cut(ctx, &w.row, amounts)
	for i := 0; i < len(pieces) && err == nil; i++ {
		piece := waitingLine{bank: w.bank, line: pieces[i].Line, row: pieces[i].Row}
		bookings[i].Line = piece.line.ID()
		err = piece.book(ctx, &bookings[i])
	}
	return asMismatch(err)
}

// matchTogether matches several lines to one transaction, which must move their sum. The lines must have the same
// bank account and currency, and must be all debits or all credits.
func (w *waitingLine) matchTogether(ctx *fsm.Context, c *LineBooking) error {
	all, sum := []waitingLine{*w}, *w
	for _, id := range c.OtherLines {
		other, err := c.findWaiting(ctx, w.bank.Ledger(), id)
		if err != nil {
			return err
		}
		isNamedTwice := slices.ContainsFunc(all, func(l waitingLine) bool { return l.row.ID == other.row.ID })
		isAlike := other.row.Tenant == w.row.Tenant && other.row.Currency == w.row.Currency && other.row.Debit == w.row.Debit
		if isNamedTwice || len(all) == payment.MaxPieces || !isAlike {
			return ErrLineMismatch
		}
		all = append(all, other)
		sum.line.Amount = sum.line.Amount.PlusCapped(other.line.Amount)
	}
	for _, l := range all { // Check the match for every line, because any of them may belong to a payout.
		sum.row = l.row
		if _, err := sum.match(ctx, c); err != nil {
			return err
		}
	}
	for _, l := range all {
		l.row.NoteCredited(ctx, c.Transaction)
		l.row.Posted(ctx, c.Transaction)
		payment.FollowRecalls(ctx, w.bank.Tenant, l.line.External)
	}
	return nil
}

// matchedSum adds up the bank account's lines in a currency that are matched with one transaction.
func (b *Bank) matchedSum(r store.Reader, transaction, currency string) (sum ledger.Amount) {
	for _, l := range linesByHeight.Scan(r, store.Uint64(ledger.HeightOf(transaction)), nil) {
		if l.Tenant == b.Tenant && l.Currency == currency {
			sum += l.Stated(r).Amount
		}
	}
	return sum
}

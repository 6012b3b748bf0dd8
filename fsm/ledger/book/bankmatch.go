package book

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
	"slices"
)

// lineMember is the private member of an entry that names the line for which it was posted.
const lineMember = "line"

// offered matches a line with a transaction that it names, or else credits it to the account of its standing reference.
func offered(ctx *fsm.Context, o *payment.Offer) error {
	b, _ := banks.Get(ctx, store.Text(o.Line.Tenant))
	bound, hasCurrency := b.In(o.Line.Currency)
	if !hasCurrency {
		o.Reason = payment.OtherCurrency
		return nil
	}
	named, conflicts := b.named(ctx, o)
	if conflicts {
		o.Reason = payment.Conflicting
		return nil
	}
	o.Transaction = named
	if o.Transaction != "" || o.Account == "" || o.Account == bound.ID {
		return nil
	}
	if o.Line.Amount > ledger.MaxAmount {
		o.Reason = ledger.ErrTooLarge.Code
		return nil
	}
	done, err := postFact(ctx, o.Line, ledger.Posting{Debit: bound.ID, Credit: o.Account, Amount: o.Line.Amount}, ledger.Text(lineMember, string(o.Line.ID())))
	if refusal, refused := fsm.AsRejection(err); refused {
		o.Reason = refusal.Code
		return nil
	}
	o.Transaction = done.ID
	return err
}

// named returns the transaction that a line names, that has its amount and no line yet. It passes over one that was
// reversed, because the books no longer have its money. Payers choose their ids, so two of them may use the same.
// From version 4 on, a second such transaction is a conflict, and so is one that does not credit the account of the line's reference.
func (b *Bank) named(ctx *fsm.Context, o *payment.Offer) (transaction string, conflicts bool) {
	for _, reference := range o.References {
		height, found := ByReference(ctx, b.Ledger, reference)
		if !found || !IsUnstated(ctx, height) {
			continue
		}
		f := ledger.FactAt(ctx, height-1)
		if !b.Moves(f.Legs, o.Line.Amount, o.Line.Currency) {
			continue
		}
		if ctx.Version < 4 {
			return f.TransactionID(), false
		}
		credits := func(leg ledger.Leg) bool { return leg.Account == o.Account && leg.Net > 0 }
		if transaction != "" || o.Account != "" && !slices.ContainsFunc(f.Legs, credits) {
			return "", true
		}
		transaction = f.TransactionID()
	}
	return transaction, false
}

// IsUnstated reports whether the transaction at a height has neither a line nor a reversal. It needs no archive.
func IsUnstated(r store.Reader, height uint64) bool {
	_, hasLine := LineOfEntry(r, height)
	return !hasLine && !reversals.Has(r, store.Uint64(height))
}

// Moves reports whether the legs of a transaction move the bound account of a currency by the amount of a line.
func (b *Bank) Moves(legs []ledger.Leg, amount ledger.Amount, currency string) bool {
	bound, _ := b.In(currency)
	for _, leg := range legs {
		if leg.Account == bound.ID {
			return leg.Net == -amount
		}
	}
	return false
}

// valueDay is the day of a line, or the nearest one on which the ledger can post. It is today if the line has no date.
func valueDay(ctx *fsm.Context, l *payment.Line, offset Offset) ledger.Day {
	day, dated := ledger.ParseDay(l.Day.String())
	if !dated || l.Undated {
		day = ledger.LastDay
	}
	return max(min(day, offset.today(ctx)), ledger.LockOf(ctx, l.Tenant).Through+1)
}

// postFact posts what has happened at the bank, so it passes limits and freezes. A refusal leaves no trace.
func postFact(ctx *fsm.Context, l *payment.Line, p ledger.Posting, private ...ledger.Member) (Booked, error) {
	binding, _ := payment.BindingOf(ctx, l.Tenant)
	d := Draft{Offset: Offset(binding.Offset)}
	d.Day = valueDay(ctx, l, d.Offset)
	d.Postings = []Posting{{Debit: ledger.NameOf(ctx, p.Debit), Credit: ledger.NameOf(ctx, p.Credit), Amount: p.Amount}}
	return postIn(ctx, l.Tenant, &d, ledger.Transaction{Overdraft: true, Private: private})
}

// postIn books one draft in a ledger, whoever acts.
func postIn(ctx *fsm.Context, name string, d *Draft, t ledger.Transaction) (done Booked, err error) {
	err = ledger.Append(ctx, func(poster *ledger.Poster) error {
		c := clerk{ctx: ctx, ledger: name, poster: poster}
		done, err = c.book(d, t)
		return err
	})
	return done, err
}

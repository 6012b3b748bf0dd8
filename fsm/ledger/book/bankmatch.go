package book

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
	"slices"
)

// lineMember is the name of the private field in which an entry records the id of the statement line that it was posted
// for.
const lineMember = "line"

// onLineOffered matches a statement line to a transaction whose reference the line quotes. Otherwise the line may be one
// side of a transfer between the ledger's bank accounts. If it is not, and quotes the standing reference of an account,
// onLineOffered credits the amount to that account.
func onLineOffered(ctx *fsm.Context, o *payment.Offer) error {
	b, _ := banks.Get(ctx, store.Text(o.Line.Tenant))
	bound, hasCurrency := b.In(o.Line.Currency)
	if !hasCurrency {
		o.Reason = payment.OtherCurrency
		return nil
	}
	if mayBeInherited(ctx, o.Line) {
		o.Reason = payment.Doubtful
		return nil
	}
	named, conflicts := b.findNamedTransaction(ctx, o)
	if conflicts {
		o.Reason = payment.Conflicting
		return nil
	}
	if _, isDeposit := b.depositForTransfer(ctx, o.Line, named); isDeposit {
		o.Reason = payment.Conflicting
		return nil
	}
	o.Transaction = named
	switch {
	case o.Transaction != "":
		return nil
	case o.Line.IsOwnTransfer():
		return b.offerTransfer(ctx, o)
	case o.Account == "" || o.Account == bound.ID || b.isMirrorOfOther(ctx, o.Account):
		return nil
	case o.Line.MayBeForwarded(ctx):
		o.Reason = payment.MaybeOwnTransfer
		return nil
	}
	if o.Line.Amount > ledger.MaxAmount {
		o.Reason = ledger.ErrTooLarge.Code
		return nil
	}
	done, err := postBankMovement(ctx, o.Line, ledger.Posting{Debit: bound.ID, Credit: o.Account, Amount: o.Line.Amount}, ledger.Text(lineMember, string(o.Line.ID())))
	if refusal, refused := fsm.AsRejection(err); refused {
		o.Reason = refusal.Code
		return nil
	}
	o.Transaction = done.ID
	return err
}

// isMirrorOfOther reports whether an account mirrors another bank account of the ledger.
func (b *Bank) isMirrorOfOther(r store.Reader, account store.ID) bool {
	other, mirrors := MirroredBank(r, b.Ledger(), account)
	return mirrors && other.Tenant != b.Tenant
}

// findNamedTransaction returns the transaction whose reference a line quotes, if that transaction has the line's amount
// and no line yet. It skips a reversed transaction, because the books no longer hold its money.
//
// Payers choose their own ids, so two payers may use the same one. It therefore reports a conflict if a second
// transaction matches. It also reports one if the line quotes the standing reference of an account, and the transaction
// does not credit that account.
func (b *Bank) findNamedTransaction(ctx *fsm.Context, o *payment.Offer) (transaction string, conflicts bool) {
	for _, reference := range o.References {
		height, found := ByReference(ctx, b.Ledger(), reference)
		if !found || !IsUnstated(ctx, b.Tenant, height) {
			continue
		}
		f := ledger.FactAt(ctx, height-1)
		if !b.Moves(f.Legs, o.Line.Amount, o.Line.Currency) {
			continue
		}
		if legacyTakesFirstNamedTransaction(ctx) {
			return f.TransactionID(), false
		}
		credits := func(leg ledger.Leg) bool { return leg.Account == o.Account && leg.Net > 0 }
		isSecondMatch := transaction != ""
		missesAccount := o.Account != "" && !slices.ContainsFunc(f.Legs, credits)
		if isSecondMatch || missesAccount {
			return "", true
		}
		transaction = f.TransactionID()
	}
	return transaction, false
}

// IsUnstated reports whether the transaction at the given height has neither a statement line of the tenant's bank
// account nor a reversal. It does not read the archive.
func IsUnstated(r store.Reader, tenant string, height uint64) bool {
	return !HasLineAt(r, tenant, height) && !reversals.Has(r, store.Uint64(height))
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

// valueDay returns the value date for a line's transaction: the line's day, or the nearest day on which the ledger can
// post. A line without a date counts as today's.
func valueDay(ctx *fsm.Context, l *payment.Line, offset Offset) ledger.Day {
	day, dated := ledger.ParseDay(l.Day.String())
	if !dated || l.Undated {
		day = ledger.LastDay
	}
	return max(min(day, offset.today(ctx)), ledger.LockOf(ctx, l.Ledger()).Through+1)
}

// postBankMovement posts a movement that has already happened at the bank, so it overrides limits and freezes. A
// rejection changes nothing.
func postBankMovement(ctx *fsm.Context, l *payment.Line, p ledger.Posting, private ...ledger.Member) (Booked, error) {
	binding, _ := payment.BindingOf(ctx, l.Tenant)
	d := Draft{Offset: Offset(binding.Offset)}
	d.Day = valueDay(ctx, l, d.Offset)
	d.Postings = []Posting{{Debit: ledger.NameOf(ctx, p.Debit), Credit: ledger.NameOf(ctx, p.Credit), Amount: p.Amount}}
	return postFor(ctx, l, &d, ledger.Transaction{Overdraft: true, Private: private})
}

// postFor books one draft in the ledger of a statement line. If the bank has reported the movement only in a file of
// payout outcomes, there is no real line, and l.Number is zero. postFor does not check who the actor is.
func postFor(ctx *fsm.Context, l *payment.Line, d *Draft, t ledger.Transaction) (done Booked, err error) {
	err = ledger.Append(ctx, func(poster *ledger.Poster) error {
		c := postingContext{ctx: ctx, ledger: l.Ledger(), poster: poster}
		if l.Number != 0 {
			c.hasLineAt = func(tenant string) bool { return tenant == l.Tenant }
		}
		done, err = c.book(d, t)
		return err
	})
	return done, err
}

package payment

import (
	"coffer/fsm"
	"coffer/store"
)

// A payout can be linked to one statement line for its debit and to one for its return. Usually the payout stores the ids of
// those lines. If a person or a file of outcomes has ended the payout before the statement arrived, the payout keeps the ids
// given then, and the lines are attached to it later.

// Evidence is what has shown that the bank has paid or returned a payout.
type Evidence string

// The kinds of evidence.
const (
	ByOutcome Evidence = "outcome" // a file of outcomes or a person, so the payout's debit may still come
	ByLine    Evidence = "line"    // a line that is attached to it
)

// lacksLine reports whether a transaction of a ledger has no statement line of the tenant's bank account.
var lacksLine func(r store.Reader, tenant, transaction string) bool

// SetLineLookup sets the function that reports whether a ledger's transaction has no statement line. Package book calls it
// once while the program starts, since this package cannot import book.
func SetLineLookup(isUnstated func(r store.Reader, tenant, transaction string) bool) {
	lacksLine = isUnstated
}

// hasLeft reports whether the books know that the bank has debited a payout.
func (p *Payment) hasLeft() bool { return p.Status == Settled || p.Status == Returned || p.Out.Bounced }

// AwaitsDebit reports whether the payout has gone to the bank, and no statement line has been matched with its debit yet.
// This can be true even if the payout was already settled by hand, or if its return arrived first.
func (p *Payment) AwaitsDebit(r store.Reader) bool {
	switch {
	case p.Direction != Out || p.Rail != Bank:
		return false
	case p.OfLedger() && p.Transaction != "":
		return lacksLine(r, p.Tenant, p.Transaction)
	case p.Out.Batch == 0 && legacyAwaitsDebitOnlyInBatch(r):
		return false
	}
	return (p.Status == Submitted || p.hasLeft()) && p.Out.SettledBy != ByLine && !p.hasLineUnder(r, p.External)
}

// HasDebit reports whether a statement line has been matched with the payout's debit.
func (p *Payment) HasDebit(r store.Reader) bool { return p.hasLeft() && !p.AwaitsDebit(r) }

// AwaitsReturn reports whether the payout has come back, and no statement line has been matched with the return yet. This
// includes a payout that is Failed because its ACH return arrived before its debit, since the bank credits such a return
// too.
func (p *Payment) AwaitsReturn(r store.Reader) bool {
	return (p.Status == Returned || p.bouncedByFile()) && !p.hasReturnLine(r)
}

func (p *Payment) bouncedByFile() bool { return p.Out.Bounced && p.Out.ACH.ReturnedIn.ID != 0 }

func (p *Payment) hasReturnLine(r store.Reader) bool {
	if p.Out.ReturnTransaction != "" {
		return !lacksLine(r, p.Tenant, p.Out.ReturnTransaction)
	}
	return p.Out.RefundedBy == ByLine || p.hasLineUnder(r, p.Out.ReturnedBy)
}

func (p *Payment) hasLineUnder(r store.Reader, external string) bool {
	_, isStated := LineOf(r, p.holder(), external)
	u, isSetAside := FindUnmatched(r, p.holder(), Bank, external)
	waits := isSetAside && u.Waits()
	return isStated && !waits
}

// expectDebit must be called before a payout is ended by hand. If the payout is being settled, it marks it as ByOutcome, so
// that CheckNotPayout finds the payout until its statement line arrives.
func (p *Payment) expectDebit(ctx *fsm.Context, settles bool) {
	if !legacyExpectsNoDebit(ctx) && settles && p.Rail == Bank && p.mayLeave() {
		p.Out.SettledBy = ByOutcome
	}
}

// awaitedLine returns the line that has the outcome's id. It also reports whether the line can be attached to the payout:
// the line is not yet used or resolved, it has the payout's amount and currency, and the payout still lacks a line in that
// direction.
func (p *Payment) awaitedLine(r store.Reader, o *Outcome) (l Line, isAwaited bool) {
	l, _ = LineOf(r, p.holder(), o.External)
	u, isSetAside := FindUnmatched(r, p.holder(), Bank, o.External)
	switch {
	case l.Currency != p.Currency, isSetAside && !u.Waits(), p.taken(r, o.External):
		return l, false
	case o.Returned:
		return l, l.Amount == p.Amount && p.AwaitsReturn(r)
	}
	return l, l.Amount == -p.Amount && p.AwaitsDebit(r)
}

// takeLine attaches a line to a payout whose debit or return was already booked under another id. It posts nothing.
func (p *Payment) takeLine(ctx *fsm.Context, l *Line) {
	transaction := p.Transaction
	if l.Amount < 0 {
		p.Out.SettledBy = ByLine
	} else {
		p.Out.RefundedBy = ByLine
		transaction = p.Out.ReturnTransaction
	}
	// If the ACH return came before the debit, neither was posted against the bank account. The payout then takes the line's
	// id, as if the line itself had reported the return.
	takesID := l.Amount > 0 && p.bouncedByFile()
	if takesID {
		p.Out.ReturnedBy = l.External
	}
	payments.Put(ctx, *p)
	traceToPayment(ctx, l.Tenant, l.External)

	u := l.unmatched()
	endWait(ctx, externalOf(l.Tenant, Bank, l.External), u.Amount, u.Currency)
	if takesID {
		return
	}
	u.Payment = p.ID
	u.Reason = Attached
	if p.OfLedger() && transaction != "" {
		u.Posted(ctx, transaction)
		return
	}
	u.Cleared = AsDismissed
	u.EndedAt = ctx.Now
	unmatched.Put(ctx, u)
}

// Attached is the reason of a line that was closed automatically, because it is the debit or the return of a payout that had
// already ended.
const Attached = "payout_ended_before"

func (u *Unmatched) isAttachedTo(p *Payment) bool { return u.Reason == Attached && u.Payment == p.ID }

package payment

import (
	"math"

	"coffer/fsm"
	"coffer/store"
)

// match books a line for the payment that it undoes or names, or says why not. Former is the
// bank's reference as a person or version 1 would have written it.
func (l *Line) match(ctx *fsm.Context, r *Receipt, former string) (Credit, error) {
	if !r.Reversal || r.Payout != "" {
		return matchText(ctx, l.Tenant, Bank, r)
	}
	undone := l.undoes(ctx, r, former)
	if undone.ID != "" && !r.mayMean(ctx, &undone) {
		return Credit{Payment: undone.ID, Reason: OtherFacts}, nil
	}
	return matchUndone(ctx, l.Tenant, Bank, r, undone)
}

// mostUndone is how many earlier lines with its reference a reversal is compared with.
const mostUndone = 100

// undoes returns the payment that a reversal takes back, by their UETR or their reference. Banks
// use references again, so it is zero if the payments that fit belong to several wallets.
func (l *Line) undoes(ctx *fsm.Context, r *Receipt, former string) Payment {
	clues := []Clue{{UETR: l.UETR}}
	for _, reference := range l.References {
		clues = append(clues, Clue{Reference: reference})
	}
	for _, c := range clues {
		if c == (Clue{}) {
			continue
		}
		c.Tenant, c.Currency, c.Amount = l.Tenant, l.Currency, -l.Amount
		if p, found := l.onlyPayment(ctx, c); found {
			return p
		}
	}
	p, debit, used := booked(ctx, externalOf(l.Tenant, Bank, former))
	if !used || debit == r.Debit || p.Amount < r.Amount || p.Amount > r.Amount && l.reused(ctx, former) {
		return Payment{}
	}
	return p
}

// onlyPayment returns the latest payment of a clue's lines that stands. Found tells that the clue has
// lines. The payment is zero unless all of them were booked for one wallet.
func (l *Line) onlyPayment(r store.Reader, c Clue) (only Payment, found bool) {
	count, last := 0, l.stated()
	if l.Undated {
		last = math.MaxInt32
	}
	for earlier := range Lines(r, c, 0, last) {
		p, _, used := booked(r, externalOf(l.Tenant, Bank, earlier.External))
		if count++; count > mostUndone || !used || found && (p.Wallet != only.Wallet || p.Direction == Out) {
			return Payment{}, true
		}
		if !found || p.Status != Reversed {
			only, found = p, true
		}
	}
	return only, found
}

// reused tells that several lines in the other direction have a reference.
func (l *Line) reused(r store.Reader, reference string) bool {
	seen, opposite := 0, 0
	for _, other := range linesByReference.Scan(r, store.PairOf(store.Text(l.Tenant), store.Text(reference)), nil) {
		if seen++; other.Amount < 0 != (l.Amount < 0) {
			opposite++
		}
		if opposite > 1 || seen > mostUndone {
			return true
		}
	}
	return false
}

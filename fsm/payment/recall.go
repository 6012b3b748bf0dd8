package payment

import (
	"cmp"
	"math"

	"coffer/fsm"
	"coffer/store"
)

// match books a line against the payment that it reverses or names, or returns the reason why it cannot. The parameter
// former is the bank's reference in the form in which a manual entry or version 1 would have stored it.
func (l *Line) match(ctx *fsm.Context, r *Receipt, former string) (Credit, error) {
	if !r.Reversal || r.Payout != "" {
		return matchText(ctx, l.Tenant, Bank, r)
	}
	if l.overdrawsFunding(ctx) {
		return Credit{Reason: NoPayout}, nil
	}
	undone := l.undoes(ctx, r, former)
	if undone.ID != "" && !r.mayMean(ctx, &undone) {
		return Credit{Payment: undone.ID, Reason: OtherFacts}, nil
	}
	return matchUndone(ctx, l.Tenant, Bank, r, undone)
}

// maxUndone is how many lines may share a reference before it counts as ambiguous, and no longer identifies the payment that
// a reversal undoes.
const maxUndone = 100

// undoes returns the payment that a reversal takes back, which it finds by a shared UETR or reference. Banks reuse
// references, so the result is zero if the matching payments belong to several wallets.
func (l *Line) undoes(ctx *fsm.Context, r *Receipt, former string) Payment {
	for _, c := range l.opposites() {
		if p, found := l.onlyPayment(ctx, c); found {
			return p
		}
	}
	p, debit, used := booked(ctx, externalOf(l.Tenant, Bank, former))
	mayBeUndone := used && debit != r.Debit && p.Amount >= r.Amount
	if !mayBeUndone {
		return Payment{}
	}
	undoesPart := p.Amount > r.Amount
	if undoesPart && l.reused(ctx, PlainReference(former)) {
		return Payment{}
	}
	return p
}

// opposites returns the clues for finding the lines that l may reverse, or that may reverse l. Each has the opposite amount
// and one of l's ids. The most reliable id comes first.
func (l *Line) opposites() (clues []Clue) {
	if l.UETR != 0 {
		clues = append(clues, Clue{Tenant: l.Tenant, Currency: l.Currency, Amount: -l.Amount, UETR: l.UETR})
	}
	for _, reference := range l.References {
		clues = append(clues, Clue{Tenant: l.Tenant, Currency: l.Currency, Amount: -l.Amount, Reference: reference})
	}
	return clues
}

// followRecall connects a credit with its recall, whichever of the two was imported first. If l is a credit that has just
// been booked, its unmatched recall is matched again. If both lines are unmatched, the credit gets the reason Recalled,
// which warns staff who are about to clear it.
func (l *Line) followRecall(ctx *fsm.Context, isBooked bool) error {
	isPlainCredit := l.Amount >= 0 && !l.Reversal
	isWaitingRecall := l.Amount < 0 && l.Reversal && !isBooked
	if !isPlainCredit && !isWaitingRecall {
		return nil
	}
	other, u, found := l.waitingOpposite(ctx)
	switch {
	case !found:
		return nil
	case isBooked:
		_, err := other.book(ctx, &Receipt{Amount: u.Amount, Currency: u.Currency, Debit: true, Reversal: true, Reference: u.Reference})
		touchLine(ctx, other.Tenant, other.External)
		return err
	case !l.Reversal:
		u, _ = unmatched.Get(ctx, externalOf(l.Tenant, Bank, l.External))
	}
	if u.Reason != Doubtful {
		u.Reason = Recalled
		unmatched.Put(ctx, u)
		touchLine(ctx, u.Tenant, u.External)
	}
	return nil
}

// waitingOpposite returns the unmatched recall of a credit, or the unmatched credit of a recall.
func (l *Line) waitingOpposite(r store.Reader) (Line, Unmatched, bool) {
	first, last := l.stated(), Day(math.MaxInt32)
	if l.Reversal {
		last = cmp.Or(first, last)
		first = 0
	}
	for _, c := range l.opposites() {
		seen := 0
		for other := range Lines(r, c, first, last) {
			u, found := unmatched.Get(r, externalOf(l.Tenant, Bank, other.External))
			isOpposite := other.Reversal != l.Reversal
			if found && u.Waits() && isOpposite {
				return other, u, true
			}
			seen++
			if seen == maxUndone && legacyCutsRecallSearch(r) {
				break
			}
		}
	}
	return Line{}, Unmatched{}, false
}

// onlyPayment returns the latest payment among the lines that match a clue, and prefers one that is not reversed. The result
// found reports whether any line matches. The payment is zero unless all these lines were booked to the same wallet.
func (l *Line) onlyPayment(r store.Reader, c Clue) (only Payment, found bool) {
	count, last := 0, l.stated()
	if l.Undated {
		last = math.MaxInt32
	}
	for earlier := range Lines(r, c, 0, last) {
		p, _, used := booked(r, externalOf(l.Tenant, Bank, earlier.External))
		count++
		agreesWithOthers := p.Wallet == only.Wallet && p.Direction != Out
		ambiguous := found && !agreesWithOthers
		if count > maxUndone || !used || ambiguous {
			return Payment{}, true
		}
		if !found || p.Status != Reversed {
			only = p
			found = true
		}
	}
	return only, found
}

// reused reports whether a reference is ambiguous: several lines in the direction opposite to l have it, or more than
// maxUndone lines in all.
func (l *Line) reused(r store.Reader, reference string) bool {
	seen, opposite := 0, 0
	for _, other := range linesByReference.Scan(r, store.PairOf(store.Text(l.Tenant), store.Text(reference)), nil) {
		seen++
		if other.Amount < 0 != (l.Amount < 0) {
			opposite++
		}
		if opposite > 1 || seen > maxUndone {
			return true
		}
	}
	return false
}

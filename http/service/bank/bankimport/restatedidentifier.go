package bankimport

import (
	"slices"
	"strings"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
)

// doubtByIdentifier finds the items that have the UETR, the transaction id or the reference of a line.
func (r *restatements) doubtByIdentifier() {
	for i := range r.source.items {
		it := &r.source.items[i]
		for _, key := range it.identifiers() {
			if !it.mayBeRestated() {
				break
			}
			kin := r.kin(key)
			at := slices.IndexFunc(kin, func(l *stored) bool { return r.source.mayCorrect(it, l) && r.stillCounts(it, l) })
			if at >= 0 && !r.common[key] {
				it.like = kin[at]
			}
		}
	}
}

// doubtTwins finds the items that have the UETR and the amount of an earlier one of their statement,
// unless its balances show that the bank has booked both.
func (r *restatements) doubtTwins() {
	type twin struct {
		uetr   uint64
		amount ledger.Amount
	}
	s := r.source
	if s.hasBalances() {
		return
	}
	first := map[twin]*item{}
	for i := range s.items {
		it := &s.items[i]
		if it.uetr == 0 || it.split() {
			continue
		}
		key := twin{it.uetr, it.amount()}
		other := first[key]
		onlyThisIsKnown := other != nil && it.same != nil && other.same == nil
		if other == nil || onlyThisIsKnown {
			first[key] = it
		}
	}
	for i := range s.items {
		it := &s.items[i]
		other := first[twin{it.uetr, it.amount()}]
		if other == nil || other.entry == it.entry || !it.mayBeRestated() {
			continue
		}
		l := &stored{Line: s.line(other)}
		if r.stillCounts(it, l) {
			it.like = l
		}
	}
}

// mayCorrect reports whether an item may be a line with another amount, day or customer, to judge by what they share.
func (s *source) mayCorrect(it *item, l *stored) bool {
	sameDay := it.day == l.Day && !l.Undated
	switch {
	case s.standsBeside(it, l), differ(it.uetr, l.UETR):
		return false
	case it.uetr != 0 && it.uetr == l.UETR:
		return true
	case !withinAWeek(it.day, l.Day) && !sameValueDay(it, l):
		return false
	case it.txID != 0 && it.txID == l.TxID && it.amount() == l.Amount && !differ(it.names, l.Names) && !differ(it.party, l.Party):
		return true
	}
	sameNames := it.names != 0 && it.names == l.Names
	sameTextWithoutNames := it.names == 0 && l.Names == 0 && slices.Contains(l.texts(), it.text)
	sameCustomer := sameNames || sameTextWithoutNames
	otherCustomer := sameDay && it.amount() == l.Amount && differ(it.names, l.Names)
	returnsPayout := l.Reversal && l.Amount > 0
	hasOtherEvidence := sameCustomer || otherCustomer || returnsPayout
	best, other := it.references()
	for _, reference := range []string{best, other} {
		switch {
		case !slices.Contains(l.References, reference):
		case sameCustomer && sameDay:
			return true
		case !isCounter(reference) && hasOtherEvidence:
			return true
		}
	}
	return false
}

// isCounter reports whether a reference may be the number of a row, which the next day has again.
func isCounter(reference string) bool {
	const maxDigits = 4
	return len(reference) <= maxDigits && strings.Trim(reference, "0123456789") == ""
}

// withinAWeek is false for the same day of the next week, which a weekly order has.
func withinAWeek(a, b payment.Day) bool {
	return a != 0 && b != 0 && max(a, b) < min(a, b).Plus(payment.NearDays)
}

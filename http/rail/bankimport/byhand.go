package bankimport

import (
	"cmp"
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/payment"
)

// lateEntryDays is how long after the bank's booking a person may have entered it by hand.
const lateEntryDays = 31

// doubtManualEntries marks the new items that may be money which a person has booked under another
// reference, such as the one that the bank's portal shows. Each manual entry casts doubt on one item
// of the file: one that names its partner if there is any, or else one that names nobody.
func (p *planner) doubtManualEntries(sources []*source) {
	type sum struct {
		currency string
		amount   ledger.Amount
	}
	fresh, stated, first := map[sum][]*item{}, map[string]bool{}, p.today
	for _, s := range sources {
		for i := range s.items {
			it := &s.items[i]
			if it.same == nil && !it.split() {
				key := sum{it.entry.Currency, it.amount()}
				fresh[key] = append(fresh[key], it)
				stated[it.former()] = true
				first = min(first, cmp.Or(it.day, p.today))
			}
		}
	}
	if len(fresh) == 0 {
		return
	}
	entries := payment.UnstatedFundings(p.view, p.tenant, first.Plus(-payment.NearDays))
	entered := map[string]bool{}
	for _, e := range entries {
		entered[e.External] = true
	}
	for _, e := range entries {
		if stated[e.External] { // recording tells what that line is
			continue
		}
		items := fresh[sum{e.Currency, e.Amount}]
		earliest, latest := e.Day.Plus(-lateEntryDays), e.Day.Plus(payment.NearDays)
		for _, reference := range []string{e.Reference, ""} {
			at := slices.IndexFunc(items, func(it *item) bool {
				day := cmp.Or(it.day, p.today)
				return !it.byHand && earliest <= day && day <= latest && it.namesOnly(reference) && !entered[it.former()]
			})
			if at >= 0 {
				items[at].byHand = true
				break
			}
		}
	}
}

// namesOnly tells that an item has this reference, or none if it is empty, and names no payout.
func (it *item) namesOnly(reference string) bool {
	if it.named == nil {
		return reference == ""
	}
	return it.named.payout == "" && it.named.reference == reference
}

package monitor

import (
	"slices"

	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/store"
)

// A window is a customer's latest entries, oldest first. It ends with the payment that is judged, and has one
// entry more than MaxPayments, so that a rule can tell what it had found before that payment.

// concerns reports whether a rule can fire on a payment at all. Otherwise no history has to be read.
func concerns(r *screening.Rule, p *payment) bool {
	if p.amount == 0 || !watches(r, p.currency) {
		return false
	}
	switch r.Name {
	case Structuring:
		return isJustBelow(r, p)
	case PassThrough:
		return p.amount < 0
	case Fan:
		return len(p.others) > 0
	}
	return p.size() >= r.Amount
}

func watches(r *screening.Rule, currency string) bool {
	return r.Currency == "" || r.Currency == currency
}

func isJustBelow(r *screening.Rule, p *payment) bool {
	return p.size() < r.Amount && p.size() >= r.Amount-r.Amount/10
}

// within returns the part of a window that lies less than some hours before its end, and the same without its last payment.
func within(window []payment, hours int64) (now, before []payment) {
	since := window[len(window)-1].at.Add(-hours * store.Hour)
	window = window[slices.IndexFunc(window, func(p payment) bool { return p.at > since }):]
	return window[max(0, len(window)-MaxPayments):], window[:len(window)-1]
}

// reaches reports whether a number has risen to a multiple of the count. So a customer who goes on raises no alert with each payment.
func reaches(r *screening.Rule, before, now int) bool {
	return int64(now)/r.Count > int64(before)/r.Count
}

// structuring returns the latest payments just below the amount in one direction, each time that they reach the count.
func structuring(r *screening.Rule, window []payment) []*payment {
	last := &window[len(window)-1]
	justBelow := func(all []payment) (found []*payment) {
		for i := range all {
			if all[i].goesLike(last) && isJustBelow(r, &all[i]) {
				found = append(found, &all[i])
			}
		}
		return found
	}
	now, before := within(window, r.Hours)
	found := justBelow(now)
	if !reaches(r, len(justBelow(before)), len(found)) {
		return nil
	}
	return found[len(found)-int(r.Count):]
}

// fan returns the first payments of the latest payers, or to the latest payees, each time that those reach the count.
// It overwrites seen, which only saves allocations.
func fan(r *screening.Rule, window []payment, seen map[store.ID]struct{}) []*payment {
	last := &window[len(window)-1]
	firsts := func(all []payment) (found []*payment, others int) {
		clear(seen)
		for i := range all {
			if !all[i].goesLike(last) {
				continue
			}
			for _, other := range all[i].others {
				seen[other] = struct{}{}
			}
			if len(seen) > others {
				found = append(found, &all[i])
				others = len(seen)
			}
		}
		return found, others
	}
	now, before := within(window, r.Hours)
	if isKnown(last, now[:len(now)-1]) {
		return nil
	}
	_, othersBefore := firsts(before)
	if !reaches(r, othersBefore, othersBefore+len(last.others)) {
		return nil
	}
	found, others := firsts(now)
	if !reaches(r, othersBefore, others) {
		return nil
	}
	return found[max(0, len(found)-int(r.Count)):]
}

// isKnown reports whether all on the other side of a payment have stood there before.
func isKnown(p *payment, earlier []payment) bool {
	for _, other := range p.others {
		if !slices.ContainsFunc(earlier, func(e payment) bool { return e.goesLike(p) && slices.Contains(e.others, other) }) {
			return false
		}
	}
	return true
}

// passThrough returns a run of payments in which at least the amount has come, if the last one makes 90 % of that leave again.
// A run ends there, so the same money raises one alert.
func passThrough(r *screening.Rule, window []payment) []*payment {
	now, _ := within(window, r.Hours)
	var came, left ledger.Amount
	first := 0
	for i := range now {
		p := &now[i]
		if p.currency != r.Currency {
			continue
		}
		if came == 0 {
			first = i
		}
		came = came.PlusCapped(max(p.amount, 0))
		left = min(came, left.PlusCapped(max(-p.amount, 0)))
		if p.amount >= 0 || came < r.Amount || left < came-came/10 {
			continue
		}
		if i == len(now)-1 {
			return paymentsIn(r.Currency, now[first:])
		}
		came = 0
		left = 0
	}
	return nil
}

func paymentsIn(currency string, entries []payment) (found []*payment) {
	for i := range entries {
		if entries[i].amount != 0 && entries[i].currency == currency {
			found = append(found, &entries[i])
		}
	}
	return found
}

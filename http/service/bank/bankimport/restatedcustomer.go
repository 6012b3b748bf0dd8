package bankimport

import (
	"slices"

	"coffer/fsm/ledger"
	"coffer/http/service/bank/statement"
)

// doubtByCustomer finds the items of a customer and a day for which another file has a line that
// this one lacks. The two files may state the same money with and without charges, or summed up.
func (r *restatements) doubtByCustomer() {
	type group struct {
		kinKey
		currency string
	}
	var order []group
	groups := map[group][]*item{}
	for i := range r.source.items {
		it := &r.source.items[i]
		isNamedCredit := it.amount() > 0 && it.names != 0
		if it.mayBeRestated() && isNamedCredit && it.day != 0 {
			key := group{it.customerKey(), it.entry.Currency}
			if groups[key] == nil {
				order = append(order, key)
			}
			groups[key] = append(groups[key], it)
		}
	}
	for _, key := range order {
		items := groups[key]
		lacking := slices.DeleteFunc(r.kin(key.kinKey), func(l *stored) bool {
			return !r.mayLack(items[0], l) || !r.stillCounts(items[0], l)
		})
		summed := slices.DeleteFunc(slices.Clone(lacking), r.source.isNextNotice)
		if r.source.addsToSeveralFiles(summed) {
			summed = nil
		}
		if len(lacking) > 0 && !doubtSums(items, summed) {
			r.doubtNearest(items, lacking)
		}
	}
}

// mayLack is false for a line that cannot be the same money as an item of its customer and day.
func (r *restatements) mayLack(it *item, l *stored) bool {
	return l.Currency == it.entry.Currency && !l.Undated && !r.source.standsBeside(it, l)
}

// isNextNotice reports whether both the source and the file of a line are notices, each of its own bookings.
func (s *source) isNextNotice(l *stored) bool { return s.Format == statement.Camt054 && s.knows(l) }

// addsToSeveralFiles reports whether each of several lines is from another file in the source's format. Such a bank
// states only new bookings in each file, so the next one sums up none of them.
func (s *source) addsToSeveralFiles(lines []*stored) bool {
	files := map[uint64]bool{}
	for _, l := range lines {
		m, known := l.In(string(s.Format))
		if !known || files[m.Source] {
			return false
		}
		files[m.Source] = true
	}
	return len(files) > 1
}

// doubtSums reports whether several of the items add up to a line, or several lines to an item, and doubts those items.
func doubtSums(items []*item, lacking []*stored) bool {
	var ofItems, ofLines ledger.Amount
	for _, it := range items {
		ofItems += it.amount()
	}
	for _, l := range lacking {
		ofLines += l.Amount
	}
	whole := slices.IndexFunc(lacking, func(l *stored) bool { return l.Amount == ofItems })
	itemsAddUp := whole >= 0 || ofItems == ofLines
	if len(items) > 1 && itemsAddUp {
		for _, it := range items {
			it.like = lacking[max(whole, 0)]
		}
		return true
	}
	sum := slices.IndexFunc(items, func(it *item) bool { return it.amount() == ofLines })
	if len(lacking) > 1 && sum >= 0 {
		items[sum].like = lacking[0]
		return true
	}
	return false
}

// doubtNearest lets each line cast doubt on one item: the nearest in amount of those that may replace it.
func (r *restatements) doubtNearest(items []*item, lacking []*stored) {
	for _, l := range lacking {
		var nearest *item
		distance := func(it *item) ledger.Amount { return max(it.amount()-l.Amount, l.Amount-it.amount()) }
		for _, it := range items {
			if it.like != nil || !r.mayReplace(it, l) {
				continue
			}
			if nearest == nil || distance(it) < distance(nearest) {
				nearest = it
			}
		}
		if nearest != nil {
			nearest.like = l
		}
	}
}

// mayReplace reports whether an item may stand for a line of its customer and day that its file lacks.
func (r *restatements) mayReplace(it *item, l *stored) bool {
	s := r.source
	m, known := l.In(string(s.Format))
	best, _ := it.references()
	switch {
	case differ(it.uetr, l.UETR), differ(it.party, l.Party), r.doubted[l.Number] == s:
		return false
	case known && it.text == m.Text && it.detail().EndToEnd != "": // the payer's own id of the order
		return true
	case s.isNextNotice(l):
		return it.amount() == l.Amount && (best == "") != (len(l.References) == 0)
	case !known && s.hasFinalStatement(l): // its balance reveals what this lets through
		return differByCharge(it.amount(), l.Amount)
	case !known, s.reissues(m), r.repeats[m.Source]:
		return true
	case it.amount() == l.Amount: // a report that grows during the day may number its entries anew
		return it.text == m.Text
	}
	eitherLacksReference := best == "" || len(l.References) == 0
	return eitherLacksReference && differByCharge(it.amount(), l.Amount)
}

// differByCharge reports whether the smaller amount lacks at most a tenth of the larger one.
func differByCharge(a, b ledger.Amount) bool {
	larger := max(a, -a, b, -b)
	return max(a-b, b-a) <= larger/10
}

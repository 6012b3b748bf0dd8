package bankimport

import (
	"slices"

	"coffer/fsm/payment"
)

// commonDays is on how many other days a reference must have stood to count as that of a standing order.
const commonDays = 3

// kinKey selects lines by a reference, by a UETR, by a transaction id, or by a customer and a day.
type kinKey struct {
	reference         string
	uetr, txID, names uint64
	day               payment.Day
}

func (it *item) identifiers() (keys []kinKey) {
	if it.uetr != 0 {
		keys = append(keys, kinKey{uetr: it.uetr})
	}
	if it.txID != 0 {
		keys = append(keys, kinKey{txID: it.txID})
	}
	best, other := it.references()
	for _, reference := range []string{best, other} {
		if reference != "" && it.day != 0 {
			keys = append(keys, kinKey{reference: reference, day: it.day})
		}
	}
	return keys
}

func (it *item) customerKey() kinKey { return kinKey{names: it.names, day: it.day} }

// kin returns the lines of a key that the file does not have as they are stored. Those of a
// reference may be of near days.
func (r *restatements) kin(key kinKey) []*stored {
	found, loaded := r.loaded[key]
	if !loaded {
		found = r.load(key)
	}
	found = slices.Concat(found, r.earlier[key])
	if key.reference == "" || len(r.earlier) == 0 {
		return found
	}
	for days := 1; days < payment.NearDays; days++ {
		for _, day := range []payment.Day{key.day.Plus(-days), key.day.Plus(days)} {
			found = append(found, r.earlier[kinKey{reference: key.reference, day: day}]...)
		}
	}
	return found
}

// load reads all lines of a key. It remembers the answer if the key has any, so that they are read once for a file.
func (r *restatements) load(key kinKey) (found []*stored) {
	if key.names != 0 || key.txID != 0 {
		lines := payment.LinesOfTxID(r.view, r.tenant, key.txID)
		if key.names != 0 {
			lines = payment.LinesNaming(r.view, r.tenant, key.names, key.day)
		}
		hasLines := false
		for _, l := range lines {
			hasLines = true
			if !r.stated[l.Number] {
				found = append(found, r.keep(l))
			}
		}
		if hasLines {
			r.loaded[key] = found
		}
		return found
	}
	days := map[payment.Day]bool{}
	first, last := key.day.Plus(-payment.NearDays), key.day.Plus(payment.NearDays)
	for number, day := range payment.LinesOfAnyAmount(r.view, payment.Clue{Tenant: r.tenant, Reference: key.reference, UETR: key.uetr}) {
		isNear := day == 0 || first <= day && day <= last
		days[day] = true
		mayBeRelated := key.uetr != 0 || isNear
		if !r.stated[number] && mayBeRelated {
			l, _ := payment.LineAt(r.view, r.tenant, number)
			found = append(found, r.keep(l))
		}
	}
	if key.reference != "" && len(days) >= commonDays && !days[key.day] {
		r.common[key] = true
	}
	if len(days) > 0 {
		r.loaded[key] = found
	}
	return found
}

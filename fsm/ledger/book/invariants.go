package book

import (
	"fmt"
	"slices"

	"coffer/fsm/ledger"
	"coffer/store"
)

// eventsAddUp wants each transaction in a ledger's journal to have one event, whose postings give the legs of its entry.
func eventsAddUp(v *store.View) error {
	booked := 0
	for _, e := range events.Scan(v, store.All{}, nil) {
		if e.Type != TransactionCreated {
			continue
		}
		if booked++; e.Height == 0 || max(e.Height, e.ReversedBy) > ledger.Size(v) || !e.fitsEntry(v) {
			return fmt.Errorf("the event of %s at %d does not say what entry %d says", e.Ledger, e.At, e.Height-1)
		}
	}
	for _, l := range ledgers.Scan(v, store.All{}, nil) {
		for range ledger.Journal(v, l.Name, ledger.Position{}, ledger.LastDay) {
			booked--
		}
	}
	if booked != 0 {
		return fmt.Errorf("there are %d more events of transactions than transactions", booked)
	}
	return nil
}

func (e *Event) fitsEntry(v *store.View) bool {
	f := ledger.FactAt(v, e.Height-1)
	if own, _ := eventOf(v, &f); own.Ledger != e.Ledger || own.At != e.At || len(e.Balances) != len(f.Legs) {
		return false
	}
	if e.ReversedBy != 0 {
		if reversal := ledger.FactAt(v, e.ReversedBy-1); reversal.PrivateText(reversesMember) != f.TransactionID() {
			return false
		}
	}
	left := slices.Clone(f.Legs)
	for _, s := range e.Splits {
		if max(s.Debit, s.Credit) >= uint64(len(left)) {
			return false
		}
		left[s.Debit].Net += s.Amount
		left[s.Credit].Net -= s.Amount
	}
	return len(e.Splits) == 0 && len(left) == 2 || !slices.ContainsFunc(left, func(l ledger.Leg) bool { return l.Net != 0 })
}

func referencesLead(v *store.View) error {
	for _, u := range references.Scan(v, store.All{}, nil) {
		h, _ := ledger.HoldOf(v, u.Hold)
		name, text := h.Tenant, h.Reference
		if u.Height != 0 && u.Height <= ledger.Size(v) {
			f := ledger.FactAt(v, u.Height-1)
			e, _ := eventOf(v, &f)
			name, text = e.Ledger, f.PrivateText(referenceMember)
		}
		if name != u.Ledger || text != u.Reference.Text {
			return fmt.Errorf("a reference of %s leads to entry %d or hold %q, which has another", u.Ledger, u.Height, u.Hold)
		}
	}
	return nil
}

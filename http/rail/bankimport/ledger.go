package bankimport

import (
	"slices"

	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/books"
	"coffer/http/clock"
	"coffer/store"
)

// consultLedger adds what the steps need if the tenant is a ledger: the offset of its zone, and the transactions that each item names.
func (r *recorder) consultLedger(v *store.View) error {
	if !payment.IsBound(v, r.Tenant) {
		return nil
	}
	for _, s := range r.sources {
		for i := range s.items {
			s.items[i].findTransactions(v, r.Tenant)
		}
	}
	l, _ := book.Find(v, r.Tenant)
	offset, err := books.OffsetAt(l.Zone, clock.Now(r.Reader))
	r.step.Offset = int64(offset)
	return err
}

// findTransactions keeps only ids that the ledger has in the clear already, because a payer may write anything into one.
func (it *item) findTransactions(v *store.View, ledger string) {
	best, other := it.stated()
	for _, id := range [...]string{best, other, it.detail().EndToEnd} {
		if id == "" || slices.Contains(it.transactions, id) {
			continue
		}
		if _, found := book.ByReference(v, ledger, id); found {
			it.transactions = append(it.transactions, id)
		}
	}
}

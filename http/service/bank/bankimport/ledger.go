package bankimport

import (
	"cmp"
	"slices"
	"time"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/api/clock"
	"coffer/http/service/books"
	"coffer/store"
)

// consultLedger adds what the steps need if the tenant is a ledger: the offset of its zone, and the transactions that each
// item names. Chain has the balances of all statements, stored or in this file.
func (r *recorder) consultLedger(v *store.View, chain []payment.Statement) error {
	if !payment.IsBound(v, r.Tenant) {
		return nil
	}
	finder := transactionFinder{view: v, firstDays: map[string]payment.Day{}}
	finder.bank, _ = book.BankOf(v, r.Tenant) // It is bound.
	for i := range chain {
		day := chain[i].FirstDay()
		finder.firstDays[chain[i].Currency] = min(day, cmp.Or(finder.firstDays[chain[i].Currency], day))
	}
	for _, s := range r.sources {
		for i := range s.items {
			finder.find(&s.items[i])
		}
	}
	l, _ := book.Find(v, finder.bank.Ledger())
	offset, err := books.OffsetAt(l.Zone, clock.Now(r.Reader))
	r.step.Offset = int64(offset)
	return err
}

// transactionFinder looks for the transactions of a ledger that items name.
type transactionFinder struct {
	view      *store.View
	bank      book.Bank
	firstDays map[string]payment.Day // that a statement covers, by currency
}

// find keeps only ids that the ledger has in the clear already, because a payer may write anything into one. It
// leaves out those whose transactions cannot be the item's, so that recording reads no archive for them.
func (f *transactionFinder) find(it *item) {
	best, other := it.stated()
	for _, id := range [...]string{best, other, it.detail().EndToEnd} {
		if id == "" || slices.Contains(it.transactions, id) {
			continue
		}
		height, found := book.ByReference(f.view, f.bank.Ledger(), id)
		if !found || !book.IsUnstated(f.view, f.bank.Tenant, height) {
			continue
		}
		day, fits, err := f.read(height, it)
		// The money of a transaction before the first statement may be in its opening balance.
		isTypedByPayer := it.amount() > 0 && id != best && id != other && it.counterpart == ""
		isWeak := fits && isTypedByPayer && day < f.firstDays[it.entry.Currency]
		switch {
		case err != nil, isWeak, !fits && f.creditsNamedAccount(height, it):
			it.byHand = !it.namesPayout()
		case fits:
			it.transactions = append(it.transactions, id)
		}
	}
}

// read returns the day of a transaction, and whether it has the amount of an item. It fails without its archive.
func (f *transactionFinder) read(height uint64, it *item) (day payment.Day, fits bool, err error) {
	defer store.CatchArchiveError(&err)
	fact := ledger.FactAt(f.view, height-1)
	posted, _ := time.Parse(time.DateOnly, fact.Day(f.view).String()) // That is how a day is written.
	return payment.DayOf(store.TimeOf(posted)), f.bank.Moves(fact.Legs, it.amount(), it.entry.Currency), nil
}

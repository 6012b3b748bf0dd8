package book_test

import (
	"fmt"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

// The machine has a cache of a few rows, so it preloads. The replay at the end has the usual cache, and must agree.
func TestABatchOnAColdCacheBooksEachReferenceOnce(t *testing.T) {
	const accounts, references = 60, 400
	s := openShop(bank.New(t, fsmtest.Options{EagerRuns: true, CacheBytes: 2 << 10}), "shop")
	name := func(number int) string { return fmt.Sprint("customer-", number%(accounts+1)) }
	for number := range accounts {
		fsmtest.Must(s.Machine, book.OpenAccount, book.Opening{Name: name(number), Kind: ledger.Liability, Currency: "EUR"})
	}
	var batch book.Batch
	for place := range 2 * references {
		number := place / 2
		d := draft(move("cash", name(number), 1))
		d.Reference = reference(fmt.Sprint("order-", number), 1)
		batch.Drafts = append(batch.Drafts, d)
	}
	for round := range 2 {
		for place, row := range fsmtest.Must(s.Machine, book.PostBatch, batch).Rows() {
			isUnknown := place/2%(accounts+1) == accounts
			isRepeated := !isUnknown && (round > 0 || place%2 == 1)
			s.Equal([]any{place, row.Refusal != nil, row.Repeated}, []any{place, isUnknown, isRepeated})
		}
		s.Advance(store.Day)
	}
}

// The name cannot be a key of the store. The batch refuses the draft for its date, and so never looks the name up.
func TestADraftThatCannotBePreloadedHasTheSameResultOnAColdCache(t *testing.T) {
	const accounts = 200
	s := openShop(bank.New(t, fsmtest.Options{CacheBytes: 2 << 10}), "shop")
	var batch book.Batch
	for number := range accounts {
		name := fmt.Sprint("customer-", number)
		fsmtest.Must(s.Machine, book.OpenAccount, book.Opening{Name: name, Kind: ledger.Liability, Currency: "EUR"})
		batch.Drafts = append(batch.Drafts, draft(move("cash", name, 1)))
	}
	batch.Drafts = append(batch.Drafts, book.Draft{Postings: []book.Posting{move("cash", "a\x00b", 1)}, Day: ledger.DayOf(s.Clock) + 9})
	for range 2 {
		rows := fsmtest.Must(s.Machine, book.PostBatch, batch).Rows()
		s.Equal([]any{rows[accounts-1].Refusal == nil, rows[accounts].Refusal.Code}, []any{true, book.ErrFuture.Code})
	}
}

package book_test

import (
	"bytes"
	"fmt"
	"slices"
	"testing"

	"go.etcd.io/bbolt"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger/book"
	"coffer/store"
	"coffer/store/storetest"
)

// runsHold reports whether a key or a value of the file's sorted runs contains some bytes.
func runsHold(m *fsmtest.Machine, text []byte) (found bool) {
	m.Edit(func(tx *bbolt.Tx) error {
		return tx.Bucket([]byte("store.runs")).ForEach(func(key, value []byte) error {
			found = found || bytes.Contains(key, text) || bytes.Contains(storetest.AppendRows(nil, key, value), text)
			return nil
		})
	})
	return found
}

func shopInRuns(t *testing.T) *shop {
	return openShop(bank.New(t, fsmtest.Options{EagerRuns: true, FlushEach: true}), "shop")
}

func TestErasureRemovesATagFromEverySortedRun(t *testing.T) {
	s := shopInRuns(t)
	tag := store.Bytes16([]byte("ann@example.org!"))
	var entries, ids []string
	for range 6 {
		d := draft(move("ann", "bob", 1))
		d.Texts = book.Texts{Sealed: "sealed", Tags: []store.Bytes16{tag}}
		done := fsmtest.Must(s.Machine, book.Post, d)
		entries = append(entries, done.Entry)
		ids = append(ids, done.ID)
	}
	for i, entry := range slices.Backward(entries) {
		s.Equal(runsHold(s.Machine, tag[:]), true)
		s.Erase(entry)
		s.Read(func(v *store.View) {
			s.Equal(slices.Equal(found(v, book.Filter{Ledger: "shop", Tags: []store.Bytes16{tag}}), ids[:i]), true)
		})
	}
	s.Equal(runsHold(s.Machine, tag[:]), false)
}

func TestAReferenceInSortedRunsBooksOnceAfterMergesAndAStart(t *testing.T) {
	s := shopInRuns(t)
	post := func(number int) book.Booked {
		d := draft(move("ann", "bob", 1))
		d.Reference = reference(fmt.Sprint("order-", number), 1)
		return fsmtest.Must(s.Machine, book.Post, d)
	}
	var ids []string
	for number := range 10 {
		ids = append(ids, post(number).ID)
	}
	s.Equal(runsHold(s.Machine, []byte("order-0")), true)
	for number, id := range ids {
		again := post(number)
		s.Equal([]any{again.ID, again.Repeated}, []any{id, true})
	}
}

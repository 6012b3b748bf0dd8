package books_test

import (
	"context"
	"fmt"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/http/service/books"
	"coffer/store"
)

// bankReader reads the state of a test's bank.
type bankReader struct{ *bank.Bank }

func (b bankReader) Read(_ context.Context, _ fsm.Level, read func(*store.View) error) (err error) {
	b.Bank.Read(func(v *store.View) { err = read(v) })
	return err
}

func TestATrialBalancePageReadsABoundedNumberOfAccounts(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	for i := range 11 {
		b.Register(fmt.Sprintf("c%d@example.org", i))
		b.Open("KZT", "", 0)
	}
	b.Register("ann@example.org")
	b.Open("KZT", "", 5_00)
	page := func(most int, first string, depth int) (p books.TrialPage) {
		p = books.TrialPage{First: first, Depth: depth}
		var source *books.Live
		err := bankReader{b}.Read(t.Context(), fsm.Stale, func(v *store.View) (err error) {
			source, err = books.Open(t.Context(), v, bankReader{b}, nil, identity.AEVION)
			return err
		})
		if err == nil {
			err = p.Read(source, books.Scope{Ledger: identity.AEVION}, 50, most)
		}
		if err != nil {
			t.Fatal(err)
		}
		return p
	}
	whole := page(20, "", 1)
	b.Equal([]any{whole.Unrolled, whole.Cut, len(whole.Rows), whole.Rows[0].Name, whole.Rows[0].Closing}, []any{false, false, 2, "customers", ledger.Amount(-5_00)})

	// Nearly all accounts are empty, so the first page ends at its bound. With the second it has both rows.
	p := page(10, "", 1)
	b.Equal([]bool{p.Unrolled, p.Cut}, []bool{true, true})
	rest := page(10, p.Next, 0)
	b.Equal([]any{len(p.Rows) + len(rest.Rows), rest.Cut, rest.Next}, []any{2, false, ""})
}

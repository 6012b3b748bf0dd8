package book_test

import (
	"math/rand/v2"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/node/tools/testenv"
	"coffer/store"
)

// The history before the upgrade takes several steps to index, and back-dated postings go on between the steps.
func TestABalanceAtAnInstantCoversTheHistoryFromBeforeTheUpgrade(t *testing.T) {
	random := rand.New(rand.NewPCG(testenv.Seed(t), 0))
	s := openShop(bank.New(t, fsmtest.Options{Version: 5}), "shop")
	balances := map[store.Time]ledger.Amount{}
	var balance ledger.Amount
	post := func(count int) {
		batch := book.Batch{Atomic: true, Full: true}
		for range count {
			day := s.paid.Day - ledger.Day(pick(random, 0, random.IntN(3), random.IntN(900)))
			batch.Drafts = append(batch.Drafts, book.Draft{Postings: []book.Posting{move("cash", "bob", 1)}, Day: day})
		}
		done := fsmtest.Must(s.Machine, book.PostBatch, batch)
		for _, row := range done.Rows() {
			balance++
			balances[row.Booked.At] = balance
		}
	}
	balanceAt := func(at store.Time) (got ledger.Amount, err error) {
		s.Read(func(v *store.View) {
			bob, _ := ledger.Named(v, "shop", "bob")
			got, err = book.BalanceAsBooked(v, &bob, at)
		})
		return got, err
	}
	post(1500)
	bank.By(s.Bank, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 6})
	steps := 0
	for _, err := balanceAt(s.Clock); ledger.ErrNotReady.Is(err); _, err = balanceAt(s.Clock) {
		post(20)
		s.AsNode(func() { fsmtest.Must(s.Machine, ledger.IndexLines, fsm.Nothing{}) })
		steps++
	}
	s.Equal(steps > 1, true)
	post(20)
	for at, want := range balances {
		if got, err := balanceAt(at); got != want || err != nil {
			t.Fatalf("the balance after posting %d is %d: %v", want, got, err)
		}
	}
}

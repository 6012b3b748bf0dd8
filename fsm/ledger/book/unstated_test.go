package book_test

import (
	"fmt"
	"iter"
	"math/rand/v2"
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/node/tools/testenv"
	"coffer/store"
)

// unstated returns the heights that a search for today's lines finds, in rising order.
func (s *shop) unstated(search func(book.UnstatedSearch) iter.Seq[book.Unstated]) (heights []uint64) {
	s.Read(func(v *store.View) {
		for u := range search(book.SearchUnstated(v, "shop", "EUR", payment.DayOf(s.Clock))) {
			heights = append(heights, u.Height)
		}
	})
	slices.Sort(heights)
	return heights
}

func ofAmount(amount ledger.Amount) func(book.UnstatedSearch) iter.Seq[book.Unstated] {
	return func(s book.UnstatedSearch) iter.Seq[book.Unstated] { return s.OfAmount(amount) }
}

func (s *shop) postsDaysAgo(days ledger.Day, name string, p book.Posting) string {
	draft := book.Draft{Postings: []book.Posting{p}, Day: ledger.DayOf(s.Clock) - days, Reference: book.Reference{Text: name}}
	return fsmtest.Must(s.Machine, book.Post, draft).ID
}

// The history begins before the ledger is bound and before version 6, so the search has to join the index with a walk.
func TestTheSearchFindsExactlyTheTransactionsWithoutALine(t *testing.T) {
	random := rand.New(rand.NewPCG(testenv.Seed(t), 0))
	s := openShop(bank.New(t, fsmtest.Options{Version: 5}), "shop").bound()
	fsmtest.Must(s.Machine, book.Reverse, book.Reversal{ID: s.paid.ID, Force: true})
	reversal := s.unstated(book.UnstatedSearch.All)
	s.Equal(len(reversal), 1)
	open := map[string]string{} // the ids of transactions, by their references
	for i := range 300 {
		if i == 100 {
			bank.By(s.Bank, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 6})
		}
		name := fmt.Sprint("inv-", i)
		open[name] = s.postsDaysAgo(ledger.Day(random.IntN(5)), name, move("cash", "bob", 7))
		earlier := fmt.Sprint("inv-", random.IntN(i+1))
		if open[earlier] != "" && random.IntN(3) > 0 {
			s.Equal(s.fate(s.StateLine(7, payment.Receipt{Transactions: []string{earlier}})), "booked")
			delete(open, earlier)
		}
		s.StateLine(7, s.payIn("ann"))
	}
	var want []uint64
	for _, id := range open {
		want = append(want, ledger.HeightOf(id))
	}
	slices.Sort(want)
	s.Equal(s.unstated(ofAmount(7)), want)
	s.Equal(s.unstated(book.UnstatedSearch.All), append(reversal, want...))
}

func TestAReversedTransactionIsNoLongerUnstated(t *testing.T) {
	s := boundShop(t)
	id := s.postsDaysAgo(3, "inv", move("cash", "bob", 7))
	s.Equal(s.unstated(ofAmount(7)), []uint64{ledger.HeightOf(id)})
	fsmtest.Must(s.Machine, book.Reverse, book.Reversal{ID: id})
	s.Equal(s.unstated(ofAmount(7)), []uint64(nil))
}

func TestATransactionOfAnyAgeIsFoundUnlessItIsInTheOpeningBalance(t *testing.T) {
	s := boundShop(t)
	s.postsDaysAgo(300, "opening", move("cash", "bob", 7))
	old := s.postsDaysAgo(100, "old", move("cash", "bob", 7))
	first := payment.Balance{Day: payment.DayOf(s.Clock).Plus(-200)}
	statement := payment.Statement{Currency: "EUR", Source: 1, Opening: first, Closing: first}
	bank.By(s.Bank, bank.Root, payment.RecordLines, payment.Step{Tenant: "shop", Statements: []payment.Statement{statement}})
	s.Equal(s.unstated(ofAmount(7)), []uint64{ledger.HeightOf(old)})
	s.Equal(s.unstated(book.UnstatedSearch.All), []uint64{ledger.HeightOf(s.paid.ID), ledger.HeightOf(old)})
	s.Equal(s.unstated(book.UnstatedSearch.Near), []uint64{ledger.HeightOf(s.paid.ID)})
}

func TestATransactionFromBeforeTheUpgradeIsFoundForAYear(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{Version: 5}), "shop").bound()
	cheque := s.postsDaysAgo(365, "cheque", move("cash", "bob", 7))
	first := payment.Balance{Day: payment.DayOf(s.Clock).Plus(-500)}
	statement := payment.Statement{Currency: "EUR", Source: 1, Opening: first, Closing: first}
	bank.By(s.Bank, bank.Root, payment.RecordLines, payment.Step{Tenant: "shop", Statements: []payment.Statement{statement}})
	bank.By(s.Bank, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 6})
	later := s.postsDaysAgo(365, "later", move("cash", "bob", 7))
	s.Equal(s.unstated(book.UnstatedSearch.All), []uint64{ledger.HeightOf(s.paid.ID), ledger.HeightOf(cheque), ledger.HeightOf(later)})
}

func TestAnAccountThatIsBoundAgainHasAllItsTransactions(t *testing.T) {
	s := boundShop(t)
	want := []uint64{ledger.HeightOf(s.postsDaysAgo(0, "before", move("cash", "bob", 7)))}
	other := bank.Binding("shop")
	other.Accounts = []string{"till"}
	bank.By(s.Bank, bank.Root, book.Bind, other)
	want = append(want, ledger.HeightOf(s.postsDaysAgo(0, "between", move("cash", "bob", 7))))
	want = append(want, ledger.HeightOf(s.bound().postsDaysAgo(0, "after", move("cash", "bob", 7))))
	s.Equal(s.unstated(ofAmount(7)), want)
}

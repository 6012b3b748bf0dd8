package book_test

import (
	"iter"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

// shownAccount is what an event says of an account.
type shownAccount struct {
	Status                   ledger.Flags
	Balance, Held, Overdraft ledger.Amount
	Texts                    string
}

func (s *shop) eventsOf(name string) (all []shownAccount) {
	s.Read(func(v *store.View) {
		l, _ := book.Find(v, "shop")
		id, _ := ledger.OwnID(v, "shop", name)
		for e := range eventsAfter(v, l, 0) {
			if e.Subject != id {
				continue
			}
			shown := e.Account(v)
			a := &shown.State
			all = append(all, shownAccount{a.Flags & (ledger.Frozen | ledger.Closed), a.Signed(a.Balance()), a.Pending, book.OverdraftOf(a), shown.Texts})
		}
	})
	return all
}

func TestAnEventShowsTheAccountAsItHasLeftIt(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	s.status("ann", ledger.Frozen)
	fsmtest.Must(s.Machine, book.ChangeAccount, book.Change{
		Name: "ann", SetStatus: true, SetOverdraft: true, Overdraft: 50, SetTexts: true, Texts: book.Texts{Sealed: "gold"},
	})
	s.released()
	s.Book(move("cash", "ann", 7))
	fsmtest.Must(s.Machine, book.ChangeAccount, book.Change{Name: "ann", SetTexts: true})
	s.Equal(s.eventsOf("ann"), []shownAccount{
		{},
		{Status: ledger.Frozen, Balance: 1000, Held: 300},
		{Balance: 1000, Held: 300, Overdraft: 50, Texts: "gold"},
		{Balance: 1007, Overdraft: 50},
	})

	fsmtest.Must(s.Machine, book.ChangeAccount, book.Change{Name: "cash", SetOverdraft: true})
	s.Equal(s.eventsOf("cash"), []shownAccount{{Overdraft: book.Unlimited}, {Balance: 1007}})
}

func TestEventsStoreTheirAccountsOnceTheUpgradeIsFinalized(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{Version: 2}), "shop")
	s.status("ann", ledger.Frozen)
	bank.By(s.Bank, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 3})
	s.status("ann", ledger.Frozen)
	s.Book(move("cash", "ann", 7))
	s.Equal(s.eventsOf("ann"), []shownAccount{
		{},
		{Status: ledger.Frozen, Balance: 1007, Held: 300},
		{Status: ledger.Frozen, Balance: 1000, Held: 300},
	})
}

func TestAReversalLeavesTheEventOfItsOriginalAsItWas(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	shown := func() (t book.Transaction) {
		s.Read(func(v *store.View) {
			e, _ := eventAt(v, "shop", s.paid.At)
			t = e.Transaction(v)
		})
		return t
	}
	before := shown()
	s.Equal(before.ID, s.paid.ID)
	fsmtest.Must(s.Machine, book.Reverse, book.Reversal{ID: s.paid.ID, Force: true})
	s.Equal(shown(), before)
}

func eventsAfter(v *store.View, l book.Ledger, at store.Time) iter.Seq[book.Event] {
	return book.Feed{Ledger: l}.After(v, book.PositionAt(v, at))
}

func allEventsAfter(v *store.View, l book.Ledger, at store.Time) iter.Seq[book.Event] {
	return book.Feed{Ledger: l, WithScreening: true}.After(v, book.PositionAt(v, at))
}

func eventAt(v *store.View, name string, at store.Time) (book.Event, bool) {
	l, _ := book.Find(v, name)
	return book.Feed{Ledger: l, WithScreening: true}.At(v, at)
}

package book_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

// partiesOfAnn returns who stood behind Ann's account at each of some transactions.
func (s *shop) partiesOfAnn(transactions ...book.Booked) (all [][]store.ID) {
	s.Read(func(v *store.View) {
		account, _ := ledger.OwnID(v, "shop", "ann")
		for _, t := range transactions {
			all = append(all, book.PartiesAt(v, account, ledger.HeightOf(t.ID)))
		}
	})
	return all
}

func TestATransactionKeepsThePartiesOfItsTime(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{}), "shop")
	pay := func() book.Booked { return s.Book(move("cash", "ann", 1)) }
	ann := s.party("ann", "Ann", "bob").Subject
	s.PassChecks()
	before := pay()
	s.party("ann", "Ann", "ann")
	during := pay()
	s.party("ann", "Ann", "ann", "bob")
	s.party("ann", "Ann", "bob")
	between := pay()
	s.party("ann", "Ann", "ann")
	s.Equal(s.partiesOfAnn(before, during, between, pay()), [][]store.ID{nil, {ann}, nil, {ann}})
}

func TestAPartyOfVersion3CountsFromItsFirstCheck(t *testing.T) {
	s := openShop(bank.New(t, fsmtest.Options{Version: 3}), "shop")
	ann := s.party("ann", "Ann", "ann").Subject
	s.PassChecks()
	after := s.Book(move("cash", "ann", 1))
	bank.By(s.Bank, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 4})
	s.party("ann", "Ann", "bob")
	s.Equal(s.partiesOfAnn(s.paid, after), [][]store.ID{nil, {ann}})
}

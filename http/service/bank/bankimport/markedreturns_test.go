package bankimport_test

import (
	"slices"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/service/bank/banklink/double"
)

func TestADepositBesideAnACHReturnAndItsCreditIsBooked(t *testing.T) {
	for _, deposit := range []ledger.Amount{3, 10, 14} {
		for _, isStatementFirst := range []bool{false, true} {
			s := newUSShop(t, double.US{SumsReturns: true})
			reference := fsmtest.Must(s.Machine, book.GiveReference, book.OfAccount{Name: "ann"}).Reference
			s.send(double.Handling{}, 10)
			s.takeAll(s.night()...)
			s.bank.Credit(int64(deposit), reference)
			s.bank.BringBack(s.id(0))
			files := s.night()
			if isStatementFirst {
				slices.Reverse(files)
			}
			s.takeAll(files...)
			s.shows("returned")
			s.has("ann", deposit)
		}
	}
}

func TestADepositIsNoACHReturnAtABankThatHasMarkedTheLastOne(t *testing.T) {
	for _, isDepositFirst := range []bool{false, true} {
		s := newUSShop(t, double.US{SumsReturns: true})
		reference := fsmtest.Must(s.Machine, book.GiveReference, book.OfAccount{Name: "ann"}).Reference
		s.takeAll(s.bringBack(20))
		s.send(double.Handling{}, 10)
		s.takeAll(s.night()...)
		s.bank.Credit(10, reference)
		deposit := s.night()
		s.bank.BringBack(s.id(1))
		files := s.night()
		if isDepositFirst {
			s.takeAll(deposit...)
		}
		s.takeAll(files[0])
		s.takeAll(deposit[0], files[1])
		s.shows("returned returned")
		s.has("ann", 10)
	}
}

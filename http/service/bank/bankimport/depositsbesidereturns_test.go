package bankimport_test

import (
	"slices"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/http/api/personal"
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

func TestADepositWithAReferenceIsNotTheCreditOfAnACHReturn(t *testing.T) {
	for _, isDepositFirst := range []bool{false, true} {
		s := newUSShop(t, double.US{SumsReturns: true})
		reference := fsmtest.Must(s.Machine, book.GiveReference, book.OfAccount{Name: "ann"}).Reference
		s.send(double.Handling{}, 10)
		s.takeAll(s.night()...)
		s.bank.Credit(10, reference)
		deposit := s.night()
		s.bank.BringBack(s.id(0))
		files := s.night()
		if isDepositFirst {
			s.takeAll(deposit...)
		}
		s.takeAll(files[0])
		s.takeAll(deposit[0], files[1])
		s.shows("returned")
		s.has("ann", 10)
	}
}

// sendTo lets the bank pay a payee of some name.
func (s *usShop) sendTo(name string, amount ledger.Amount) {
	s.Helper()
	key, err := s.importer.Personal.Of(s.Context(), "")
	s.must(err)
	order := bank.PayoutOrder("named", "ann", amount)
	order.Payee = personal.SealValue(key, payment.BankAccount{Number: "7700", BankCode: "987654320", Owner: name})
	s.payouts = append(s.payouts, fsmtest.Must(s.Machine, book.OrderPayout, order).State.ID)
	s.send(double.Handling{})
}

func TestAPayeeNamedLikeADepositReferenceDoesNotGetAReturnCreditedTwice(t *testing.T) {
	for _, isStatementFirst := range []bool{false, true} {
		s := newUSShop(t, double.US{BlanksIDs: true})
		reference := fsmtest.Must(s.Machine, book.GiveReference, book.OfAccount{Name: "ann"}).Reference
		s.sendTo(reference, 10)
		s.takeAll(s.night()...)
		s.returnAs("142", 0)
		s.bank.Bookings[0].Text += " " + reference
		files := s.night()
		if isStatementFirst {
			slices.Reverse(files)
		}
		s.takeAll(files...)
		s.has("ann", 0)
	}
}

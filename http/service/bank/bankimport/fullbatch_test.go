package bankimport_test

import (
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/http/service/bank/banklink/double"
)

var fullBatch = slices.Repeat([]ledger.Amount{10}, payment.MaxBatch)

func TestRevivedPayoutsBeyondABatchWaitForASecondDecision(t *testing.T) {
	s := newUSShop(t, double.US{})
	s.order(fullBatch...)
	s.order(10)
	s.AsNode(func() { fsmtest.Must(s.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2, Reason: "restored"}) })
	bank.By(s.Bank, bank.Root, payment.ResumeExports, payment.Resume{Tenant: "shop", Epoch: 2})
	for _, want := range []int64{payment.MaxBatch, 1} {
		s.Equal(bank.By(s.Bank, bank.Root, payment.DecideRevived, payment.Revival{Tenant: "shop", Epoch: 2}), want)
	}
}

func TestASumOfMoreReturnsThanABatchIsAttachedInFull(t *testing.T) {
	s := newUSShop(t, double.US{SumsReturns: true})
	s.send(double.Handling{}, fullBatch...)
	s.send(double.Handling{}, 10)
	s.takeAll(s.night()...)
	for i := range s.payouts {
		s.bank.BringBack(s.id(i))
	}
	s.takeAll(s.night()...)
	s.has("ann", 0)
	s.payouts = s.payouts[payment.MaxBatch:]
	s.shows("returned")
}

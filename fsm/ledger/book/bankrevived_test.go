package book_test

import (
	"strconv"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/store"
)

func TestNoPayoutJoinsARequestToLetAllRevivedOnesGo(t *testing.T) {
	s := boundShop(t)
	var newest book.OfPayout
	for i := range 5 {
		newest = s.PayOut(strconv.Itoa(i), "ann", 1)
	}
	s.AsNode(func() {
		fsmtest.Must(s.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2, Reason: "restored", Node: "node-1"})
	})
	s.As(bank.Root)
	fsmtest.Must(s.Machine, payment.ResumeExports, payment.Resume{Tenant: "shop", Epoch: 2})
	var asked payment.Revival
	s.Read(func(v *store.View) { asked = payment.AllRevived(v, "shop", 3) })

	fsmtest.Must(s.Machine, payment.DecideRevived, payment.Revival{Tenant: "shop", Epoch: 2, Payout: newest.ID, Cancel: true})
	s.Equal(fsmtest.Must(s.Machine, payment.DecideRevived, asked), int64(2))
}

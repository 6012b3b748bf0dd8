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

func TestTheEventOfARestoreComesBeforeThoseOfRevivedPayouts(t *testing.T) {
	s := boundShop(t)
	s.PayOut("rent", "ann", 1)
	last := fsmtest.Must(s.Machine, book.Post, book.Draft{Postings: []book.Posting{move("ann", "bob", 1)}})
	s.AsNode(func() { fsmtest.Must(s.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2, Reason: "restored"}) })
	var types []book.EventType
	s.Read(func(v *store.View) {
		l, _ := book.Find(v, "shop")
		for e := range eventsAfter(v, l, last.At) {
			types = append(types, e.Type)
		}
	})
	s.Equal(types, []book.EventType{book.LedgerRestored, book.PayoutUpdated})
}

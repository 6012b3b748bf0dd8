package admin

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

func TestTheStatusCountsThePayoutsThatARestoreHoldsBack(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.CreateLedger("shop")
	b.OpenAccounts(ledger.Asset, "EUR", book.Unlimited, "cash")
	b.OpenAccounts(ledger.Liability, "EUR", book.Unlimited, "ann")
	bank.By(b, bank.Root, book.Bind, bank.Binding("shop"))
	b.PayOut("rent", "ann", 1)
	b.PayOut("wages", "ann", 2)
	b.Read(func(v *store.View) { b.Equal(queuesIn(v), []Queue{}) })

	b.AsNode(func() { fsmtest.Must(b.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2, Reason: "restored"}) })
	b.Read(func(v *store.View) {
		b.Equal(queuesIn(v), []Queue{{"payouts from a restored backup", 2, "coffer payment waiting --ledger shop"}})
	})
}

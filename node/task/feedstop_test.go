package task

import (
	"net/http"
	"testing"

	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/fsm/ledger/webhook"
	"coffer/store"
)

func TestNothingLeavesAfterARevocationAndTheBacklogFollowsAHandOver(t *testing.T) {
	h := newHooked(t)
	h.respond = always(http.StatusInternalServerError)
	h.pay()
	h.deliver()
	h.respond = always(http.StatusOK)
	h.payMany(3)
	loaded := &round{Courier: h.courier}
	h.Read(func(v *store.View) { h.Equal(loaded.load(v, feedLane{endpoint: h.endpoint.ID}, h.Clock), nil) })
	h.Equal(len(loaded.lane.parcels), 3)

	next := bank.By(h.Bank, bank.Root, book.IssueKey, book.KeyOrder{Ledger: "shop", Key: bank.LedgerKey})
	bank.By(h.Bank, bank.Root, book.RevokeKey, identity.EndKey{ID: h.endpoint.Holder})
	h.As(next.Actor())
	h.Equal(len(loaded.send(h.Context(), bankLead{b: h.Bank}).Passes), 0)
	h.pay()
	h.deliverAfter(store.Day)
	h.Equal(len(h.taken), 0)
	h.waits(5, 1)

	bank.By(h.Bank, next.Actor(), webhook.HandOver, webhook.Handing{Ledger: "shop", Number: h.endpoint.Number, Key: next.ID})
	h.deliver()
	h.Equal(len(h.taken), 5)
	h.waits(0, 0)
}

package issuing_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/store"
)

func TestNoIDOfALostHistoryIsGivenAgainAfterOneOrTwoRestores(t *testing.T) {
	type id struct {
		of     string
		number uint64
	}
	given, clock := map[id]bool{}, store.Time(0)
	for history := range 3 { // the original, and two restores of its backup
		b := bank.New(t, fsmtest.Options{Unchecked: history != 1})
		app := b.NewApp()
		if b.Clock = max(b.Clock, clock); history > 0 {
			b.AsNode(func() { fsmtest.Must(b.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2, Reason: "restored"}) })
		}
		for _, name := range []string{"Lina", "Omar"} {
			h := b.VerifiedHolder(name)
			card := b.IssueCard(h.Number, app.Account(h.Number, "AED").Number, issuing.Virtual)
			for _, next := range []id{{"user", h.Number}, {"account", card.Account}, {"card", card.Number}} {
				if given[next] {
					t.Errorf("history %d gives out %v again", history, next)
				}
				given[next] = true
			}
		}
		clock = b.Clock.Add(store.Second)
	}
}

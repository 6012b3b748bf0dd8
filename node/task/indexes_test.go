package task

import (
	"fmt"
	"log/slog"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/store"
)

type crate struct {
	ID     store.ID `cbor:"1,keyasint"`
	Weight uint64   `cbor:"2,keyasint"`
}

var (
	crates   = store.NewTable("post.crates", func(p *crate) store.ID { return p.ID })
	byWeight = store.AddIndex(crates, "weight", func(p *crate) (store.Uint64, bool) { return store.Uint64(p.Weight), true }).Since(2)

	takeCrates = fsm.Command[uint64, fsm.Nothing]{Name: "post.take/1"}
)

func TestTheLeaderFillsANewIndexOnceTheUpgradeIsFinalized(t *testing.T) {
	const rows = 600 // They take three steps.
	take := fsm.Handle(takeCrates, func(ctx *fsm.Context, count uint64) (fsm.Nothing, error) {
		for i := range count {
			crates.Put(ctx, crate{store.ID(fmt.Sprint("crate-", i)), i})
		}
		return fsm.Nothing{}, nil
	})
	b := bank.New(t, fsmtest.Options{Version: 1}, fsm.Module{Name: "post", Tables: fsm.Tables{Unbound: []store.Shape{crates}}, Commands: []fsm.Handler{take}})
	fsmtest.Must(b.Machine, takeCrates, rows)
	fill := Indexes(slog.New(slog.DiscardHandler))
	due := func() (is bool) {
		b.Read(func(v *store.View) { _, is = fill.Next(v, b.Clock) })
		return is
	}
	b.Equal(due(), false)

	b.As(fsm.Actor{Kind: fsm.Operator, ID: "operator"})
	fsmtest.Must(b.Machine, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 2})
	passes := 0
	for ; due() && passes < rows; passes++ {
		passOnce(b, fill)
	}
	if passes < 3 || due() {
		t.Fatalf("after %d passes, more is due: %v", passes, due())
	}
	b.Read(func(v *store.View) {
		found := 0
		for range byWeight.Keys(v, store.All{}, nil) {
			found++
		}
		b.Equal(found, rows)
	})
}

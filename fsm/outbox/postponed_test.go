package outbox_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/outbox"
	"coffer/store"
)

func TestATargetWaitsUntilAllOfItsPostponedEventIsTold(t *testing.T) {
	b := bank.New(t, fsmtest.Options{}, fsm.Module{Name: "post", Commands: []fsm.Handler{fsm.Handle(batch, func(ctx *fsm.Context, _ fsm.Nothing) (fsm.Nothing, error) {
		outbox.Emit(ctx, outbox.Event{Kind: "request.paid", First: 1, Count: 2})
		outbox.Send(ctx, outbox.Once{Subject: "pr_1", Tenant: identity.AEVION, Surface: "aevion", Type: "request.paid"})
		return fsm.Nothing{}, nil
	})}})
	fsmtest.Must(b.Machine, batch, fsm.Nothing{})
	start, half, end := outbox.Position{}, outbox.Position{Entry: 1}, outbox.Position{Event: 1}
	waits := func(want ...outbox.Postponed) {
		t.Helper()
		b.Read(func(v *store.View) {
			var got []outbox.Postponed
			for _, p := range outbox.AllPostponed(v, nil) {
				got = append(got, p)
			}
			b.Equal([]any{got, outbox.Listened(v)}, []any{want, len(want) > 0})
		})
	}
	b.AsNode(func() {
		fsmtest.Must(b.Machine, outbox.DispatchLetters, outbox.Dispatch{Lane: outbox.Batches, To: end, Postponed: []outbox.Position{start}})
		waits(outbox.Postponed{Lane: outbox.Batches, Next: start})
		first := outbox.Dispatch{Lane: outbox.Batches, From: start, To: half}
		fsmtest.Must(b.Machine, outbox.DispatchPostponed, first)
		_ = fsmtest.Rejects(b.Machine, outbox.DispatchPostponed, first, outbox.ErrDispatched)
		waits(outbox.Postponed{Lane: outbox.Batches, Next: half})
		fsmtest.Must(b.Machine, outbox.DispatchPostponed, outbox.Dispatch{Lane: outbox.Batches, From: half, To: end})
		waits()
	})
}

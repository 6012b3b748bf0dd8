package admin

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/screening"
	"coffer/store"
)

func TestACustomerIsCalledClearOnlyAfterACheckOrAFinishedRound(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	ann := bank.CustomerRef(b.Register("ann@example.org"))
	row := func(ref screening.Ref, reader fsm.Actor) (c ScreenedCustomer) {
		b.Read(func(v *store.View) { c = screenedCustomer(v, ref, reader) })
		return c
	}
	stands := func(ref screening.Ref, status string, set uint64) ScreenedCustomer {
		t.Helper()
		c := row(ref, bank.Root)
		b.Equal([]any{c.Status, c.Set, c.ScreenedAt != nil, c.Entry != ""}, []any{status, set, set != 0, set != 0})
		return c
	}
	step := func(from, to string) {
		checks := screening.Checks{Basis: b.Basis(), Step: &screening.Step{From: []byte(from), To: []byte(to), Checked: 1}}
		bank.By(b, fsm.Actor{Kind: fsm.Node, ID: "node-1"}, screening.RecordChecks, checks)
	}

	b.ImportList()
	step("", "half")
	stands(ann, "unscreened", 0)
	step("half", "")
	stands(ann, "clear", 1)

	// The round is older than Bob, so it says nothing about him.
	b.Advance(store.Minute)
	bob := bank.CustomerRef(b.Register("bob@example.org"))
	stands(bob, "pending", 0)
	b.ImportList()
	b.PassChecks()
	stands(bob, "clear", 2)
	stands(ann, "clear", 1)

	opened := b.Stop(ann)
	b.Equal(stands(ann, "review", 2).Case, opened.ID)
	b.Decide(ann.ID, screening.Block)
	b.Equal(stands(ann, "blocked", 2).CaseStatus, screening.WasBlocked)

	for _, own := range []screening.Ref{ann, bob} {
		reader := fsm.Actor{Kind: fsm.Operator, From: string(own.ID) + "@node-1"}
		b.Equal(row(own, reader), ScreenedCustomer{ID: own.ID, Kind: own.Kind, Tenant: own.Tenant, Status: "withheld"})
	}
}

package admin

import (
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/settings"
	"coffer/store"
)

func TestTheChecklistSaysWhatAHigherGuardLevelWouldClose(t *testing.T) {
	guards := []settings.Guard{{Level: 4, Hole: "an old hole"}, {Level: 5, Hole: "one hole"}, {Level: 5, Hole: "another"}}
	b := bank.New(t, fsmtest.Options{Version: 4})
	isListed := func(v *store.View) bool {
		return slices.ContainsFunc(checklist(v, NodeOverview{}, nil), func(todo Todo) bool { return todo.Name == "guard-level" })
	}
	b.Read(func(v *store.View) {
		b.Equal(guardLevelAdvice(v, guards), "After finalizing, set COFFER_GUARD_LEVEL to 5. It closes these holes: one hole; another.")
	})
	bank.By(b, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: fsm.NewestVersion})
	b.Read(func(v *store.View) {
		b.Equal(isListed(v), true)
	})
	b.Set(settings.GuardLevel.Name, "5")
	b.Read(func(v *store.View) { b.Equal(isListed(v), false) })
}

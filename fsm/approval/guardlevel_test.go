package approval_test

import (
	"errors"
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/settings"
	"coffer/store"
)

func TestOneOperatorRaisesTheGuardLevelAndTwoLowerIt(t *testing.T) {
	name := settings.LegacyGuardLevel.Name
	for way, changes := range map[string][]settings.Change{
		"set":              {{Name: name, Text: "4"}},
		"another spelling": {{Name: name, Text: "+04"}},
		"reset":            {{Name: name, Reset: true}},
		"after a raise":    {{Name: name, Text: "05"}, {Name: name, Text: "4"}},
	} {
		t.Run(way, func(t *testing.T) {
			o := control(bank.New(t, fsmtest.Options{Version: 4}))
			fsmtest.Must(o.Machine, fsm.FinalizeUpgrade, fsm.Upgrade{Version: fsm.NewestVersion})
			o.Equal(o.value(settings.LegacyGuardLevel.Setting), "4")
			o.Equal(o.change(name, "5"), nil)

			update := settings.Update{By: "coffer", Changes: changes}
			lower := func() error { return bank.Submit(o.Bank, settings.UpdateSettings, update) }
			o.AsNode(func() { o.Equal(lower(), nil) }) // A node's variable is left out.
			o.wants(settings.UpdateSettings.Name, lower)
			o.Equal(o.value(settings.LegacyGuardLevel.Setting), "5")
			o.As(bob)
			o.Equal(lower(), nil)
			o.Equal(settings.LegacyGuardLevel.Same(o.value(settings.LegacyGuardLevel.Setting), "4"), true)
		})
	}
}

func TestANewLedgerHasTheHighestGuardLevel(t *testing.T) {
	o := control(bank.New(t, fsmtest.Options{}))
	name := settings.LegacyGuardLevel.Name
	o.Equal(o.value(settings.LegacyGuardLevel.Setting), "6")
	o.wants(settings.UpdateSettings.Name, func() error { return o.change(name, "5") })
	for _, text := range []string{"3", "7", "", "five"} {
		o.Equal(errors.Is(o.change(name, text), settings.ErrInvalid), true)
	}
}

func TestOneOperatorMakesATokenBelowLevel5AndForARestoredNodeItself(t *testing.T) {
	o := control(bank.New(t, fsmtest.Options{}))
	o.As(fsm.Actor{Kind: fsm.Operator, ID: "restore", Node: "new"})
	fsmtest.Must(o.Machine, fsm.CreateToken, fsm.TokenCreated{Hash: "aa", Node: "new", Lifetime: store.Hour})
	_ = fsmtest.Rejects(o.Machine, fsm.CreateToken, fsm.TokenCreated{Hash: "bb", Node: "other", Lifetime: store.Hour}, fsm.ErrUnknownOperator)
	o.As(ann)
	id := o.wants(settings.UpdateSettings.Name, func() error { return o.change(settings.LegacyGuardLevel.Name, "4") })
	o.As(bob)
	fsmtest.Must(o.Machine, approval.ApproveDanger, approval.Decide{ID: id})
	fsmtest.Must(o.Machine, fsm.CreateToken, fsm.TokenCreated{Hash: "bb", Lifetime: store.Hour})
}

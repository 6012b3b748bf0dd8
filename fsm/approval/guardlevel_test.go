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
			fsmtest.Must(o.Machine, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 6})
			o.Equal(o.value(settings.LegacyGuardLevel.Setting), "4")
			o.Equal(o.change(name, "5"), nil)

			update := settings.Update{By: "coffer", Changes: changes}
			lower := func() error { return bank.Submit(o.Bank, settings.UpdateSettings, update) }
			o.AsNode(func() { o.Equal(lower(), nil) }) // A node's variable is left out.
			o.wants(settings.UpdateSettings.Name, lower)
			o.Equal(o.value(settings.LegacyGuardLevel.Setting), "5")
			o.As(bob)
			o.Equal(lower(), nil)
			o.Read(func(v *store.View) { o.Equal(settings.LegacyGuardLevel.Of(v), int64(4)) })
		})
	}
}

func TestALedgerThatBeganAtVersion6HasTheHighestGuardLevel(t *testing.T) {
	o := control(bank.New(t, fsmtest.Options{Version: 6}))
	name := settings.LegacyGuardLevel.Name
	o.Equal(o.value(settings.LegacyGuardLevel.Setting), "6")
	o.wants(settings.UpdateSettings.Name, func() error { return o.change(name, "5") })
	for _, text := range []string{"3", "7", "", "five"} {
		o.Equal(errors.Is(o.change(name, text), settings.ErrInvalid), true)
	}
}

func TestOneOperatorMakesATokenBelowLevel5AndForARestoredNodeItself(t *testing.T) {
	o := control(bank.New(t, fsmtest.Options{Version: 6}))
	o.As(fsm.Actor{Kind: fsm.Operator, ID: "restore", Node: "new"})
	fsmtest.Must(o.Machine, fsm.CreateToken, fsm.TokenCreated{Hash: "aa", Node: "new", Lifetime: store.Hour})
	_ = fsmtest.Rejects(o.Machine, fsm.CreateToken, fsm.TokenCreated{Hash: "bb", Node: "other", Lifetime: store.Hour}, fsm.ErrUnknownOperator)
	o.As(ann)
	id := o.wants(settings.UpdateSettings.Name, func() error { return o.change(settings.LegacyGuardLevel.Name, "4") })
	o.As(bob)
	fsmtest.Must(o.Machine, approval.ApproveDanger, approval.Decide{ID: id})
	fsmtest.Must(o.Machine, fsm.CreateToken, fsm.TokenCreated{Hash: "bb", Lifetime: store.Hour})
	o.FinalizeUpgrade()
	_ = fsmtest.Rejects(o.Machine, fsm.CreateToken, fsm.TokenCreated{Hash: "cc", Lifetime: store.Hour}, fsm.ErrSecondOperator)
}

func TestAStaleRequestOfGuardLevel4MustBeRenewedAfterTheUpgrade(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 6})
	b.Set(settings.LegacyGuardLevel.Name, "4")
	o, stale := staleFee(b)
	o.FinalizeUpgrade()
	_ = fsmtest.Rejects(o.Machine, approval.ApproveDanger, approval.Decide{ID: stale}, approval.ErrStale)
	renewed := fsmtest.Must(o.Machine, approval.RenewWish, approval.Decide{ID: stale})
	o.Equal(bank.By(b, ann, approval.ApproveDanger, approval.Decide{ID: renewed.ID}).Status, approval.Approved)
}

func TestARequestToLowerTheGuardLevelCanOnlyBeRejectedAfterTheUpgrade(t *testing.T) {
	o := control(bank.New(t, fsmtest.Options{Version: 6}))
	id := o.wants(settings.UpdateSettings.Name, func() error { return o.change(settings.LegacyGuardLevel.Name, "4") })
	o.FinalizeUpgrade()
	o.Read(func(v *store.View) {
		w, _ := approval.Get(v, "", id)
		o.Equal(settings.ErrUnknown.Is(w.Review(v, o.Clock, o.Machine.Machine().Preview).Refusal), true)
	})
	o.As(bob)
	_ = fsmtest.Rejects(o.Machine, approval.ApproveDanger, approval.Decide{ID: id}, settings.ErrUnknown)
	o.Equal(fsmtest.Must(o.Machine, approval.RejectDanger, approval.Decide{ID: id}).Status, approval.Rejected)
}

package fsm_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/store"
)

func TestASupersededClusterOnlyRunsItself(t *testing.T) {
	p := newProbe(t, fsmtest.Options{})
	superseded := fsm.AlarmChange{Kind: fsm.Superseded, Node: "cluster"}
	p.AsNode(func() {
		fsmtest.Must(p.Machine, fsm.RaiseAlarm, fsm.AlarmChange{Kind: fsm.OffsiteBehind, Node: "cluster"})
		fsmtest.Must(p.Machine, fsm.RaiseAlarm, fsm.AlarmChange{Kind: fsm.OffsiteDamaged, Node: "cluster"})
	})
	fsmtest.Must(p.Machine, addTo, add{Name: "a", By: 1})
	p.AsNode(func() { fsmtest.Must(p.Machine, fsm.RaiseAlarm, superseded) })
	_ = fsmtest.Rejects(p.Machine, addTo, add{Name: "a", By: 1}, fsm.ErrWriteFrozen)
	_ = fsmtest.Rejects(p.Machine, survey, add{Name: "s"}, fsm.ErrWriteFrozen) // It runs under every other alarm.
	p.As(fsm.Actor{Kind: fsm.Operator, ID: "root"})
	_ = fsmtest.Rejects(p.Machine, fsm.DisarmAlarm, superseded, fsm.ErrNotPermitted)
	p.AsNode(func() { fsmtest.Must(p.Machine, fsm.DisarmAlarm, superseded) })
	fsmtest.Must(p.Machine, addTo, add{Name: "a", By: 1})
}

func TestTheAlarmsOfASiteWaitForTheUpgrade(t *testing.T) {
	p := newProbe(t, fsmtest.Options{Version: 2})
	p.AsNode(func() {
		_ = fsmtest.Rejects(p.Machine, fsm.RaiseAlarm, fsm.AlarmChange{Kind: fsm.Superseded, Node: "cluster"}, fsm.ErrUnknownAlarm)
	})
}

func TestAPlannedMoveIsNoRestoreAndHidesNone(t *testing.T) {
	p := newProbe(t, fsmtest.Options{})
	p.AsNode(func() {
		fsmtest.Must(p.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 2})
		fsmtest.Must(p.Machine, fsm.BeginEpoch, fsm.EpochReason{Epoch: 3, Complete: true})
	})
	p.Read(func(v *store.View) { p.Equal(fsm.Restores(v), fsm.Epochs(v)[:1]) })
}

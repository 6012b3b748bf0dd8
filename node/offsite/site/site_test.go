package site

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/modules"
	"coffer/http/api"
	"coffer/http/api/egress"
	"coffer/node/alarm/alarmtest"
)

// newSite returns a site of the cluster "here" whose shipper does not run, so a test says how far the store is.
func newSite(t *testing.T, plan Plan) (*Site, *fsmtest.Machine) {
	m := fsmtest.New(t, fsmtest.Options{Modules: modules.All()})
	return New(Config{
		Plan: plan, ClusterID: "here", Machine: m.Machine(), Alarms: alarmtest.Raiser(m, "a", "a"),
		CatchUp: func(context.Context) error { return nil },
	}), m
}

var waiting = Plan{URL: "file:///store", Wait: true}

// countingLog commits each request as the next entry.
type countingLog struct {
	fsm.Proposer
	index uint64
}

func (l *countingLog) Propose(context.Context, fsm.Request) (fsm.Outcome, error) {
	l.index++
	return fsm.Outcome{Index: l.index}, nil
}

func TestAWriteIsAcknowledgedOnlyOnceTheStoreCanRestoreIt(t *testing.T) {
	s, _ := newSite(t, waiting)
	synctest.Test(t, func(t *testing.T) {
		log := &countingLog{}
		propose := func(command string, want error, wantWait time.Duration) {
			t.Helper()
			began := time.Now()
			_, err := s.Acknowledger(log).Propose(t.Context(), fsm.Request{Command: command})
			if !errors.Is(err, want) || time.Since(began) != wantWait {
				t.Errorf("%s ends after %v with %v, want %v after %v", command, time.Since(began), err, want, wantWait)
			}
		}
		time.AfterFunc(time.Second, func() { s.restorable.advance(1) })
		propose("book.post/1", nil, time.Second)
		propose("book.post/1", api.ErrOutcomeUnknown, waitTimeout)
		propose("book.post/1", api.ErrNotApplied, 0)
		propose(fsm.DisarmAlarm.Name, nil, 0)
		if log.index != 3 {
			t.Errorf("%d requests have reached the log, want all but the one that was not applied", log.index)
		}
		s.restorable.advance(4)
		propose("book.post/1", nil, 0)
	})
}

func TestASupersededSiteCallsNobodyEvenWithoutAStore(t *testing.T) {
	s, m := newSite(t, Plan{})
	m.Equal(s.AdmitCall(t.Context()), nil)
	m.Equal(s.raise(t.Context(), fsm.Superseded, "epoch 2"), nil)
	m.Equal(errors.Is(s.AdmitCall(t.Context()), egress.ErrSuperseded), true)
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		s.WhileCallsMayLeave(ctx, func(context.Context) { t.Error("the work has begun") })
	})
}

func TestOnlyASiteThatShipsHoldsItsLog(t *testing.T) {
	s, m := newSite(t, waiting)
	m.Equal(s.HoldsLog(), false)
	m.Equal(s.raise(t.Context(), fsm.OffsiteBehind, "it is down"), nil)
	m.Equal(s.HoldsLog(), true)
	s.config.Rehearsal = true
	m.Equal([]any{s.HoldsLog(), s.Status()}, []any{false, Status{}})
}

func TestInheritedAlarmsEndOnlyOnceTheEpochIsOnRecord(t *testing.T) {
	s, m := newSite(t, Plan{})
	alarms := s.config.Alarms
	m.Equal(alarms.Raise(t.Context(), fsm.Superseded, "before", ""), nil)
	m.Equal(alarms.Raise(t.Context(), fsm.OffsiteDamaged, "here", ""), nil)
	errNoLeader := errors.New("no leader")
	err := s.EndInheritedAlarms(t.Context(), func(context.Context) error { return errNoLeader })
	m.Equal([]bool{errors.Is(err, errNoLeader), alarms.IsRaised(fsm.Superseded, "before")}, []bool{true, true})
	m.Equal(s.EndInheritedAlarms(t.Context(), func(context.Context) error { return nil }), nil)
	m.Equal([]bool{alarms.IsRaised(fsm.Superseded, "before"), s.isRaised(fsm.OffsiteDamaged)}, []bool{false, true})
}

package alarm_test

import (
	"errors"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/modules"
	"coffer/node/alarm/alarmtest"
	"coffer/store"
)

func TestAnAlarmKeepsItsStartAndShowsItsPresentCause(t *testing.T) {
	m := fsmtest.New(t, fsmtest.Options{Modules: modules.All()})
	alarms := alarmtest.Raiser(m, "a", "a")
	m.Equal(alarms.Raise(t.Context(), fsm.OffsiteBehind, "c", "it is down"), nil)
	began := m.Clock
	m.Advance(store.Hour)
	m.Equal(alarms.Raise(t.Context(), fsm.OffsiteBehind, "c", "it is slow"), nil)
	m.Equal(alarms.Stored(), []fsm.Alarm{{Kind: fsm.OffsiteBehind, Node: "c", Reason: "it is slow", Raised: began}})
	m.Equal(alarms.End(t.Context(), fsm.OffsiteBehind, "c"), nil)
	m.Equal(alarms.IsRaised(fsm.OffsiteBehind, "c"), false)
}

func TestWhatChangesNothingOrWouldBeRefusedStaysOutOfTheLog(t *testing.T) {
	m := fsmtest.New(t, fsmtest.Options{Modules: modules.All(), Version: 3})
	alarms := alarmtest.Raiser(m, "a", "a")
	m.Equal(alarms.Raise(t.Context(), fsm.NoSpace, "a", "full"), nil)
	entries := len(m.History())
	m.Equal(alarms.Raise(t.Context(), fsm.NoSpace, "a", "full"), nil)
	m.Equal(alarms.End(t.Context(), fsm.ClockSkew, "a"), nil)
	m.Equal(errors.Is(alarms.Raise(t.Context(), fsm.Expiring, "a/key", "soon"), fsm.ErrNotFinalized), true)
	m.Equal(errors.Is(alarmtest.Raiser(m, "b", "a").Raise(t.Context(), fsm.NoSpace, "b", "full"), fsm.ErrNoVote), true)
	m.Equal(len(m.History()), entries)
}

// A node that restates late must not freeze writes again.
func TestRestatingNeverRaisesADisarmedAlarm(t *testing.T) {
	m := fsmtest.New(t, fsmtest.Options{Modules: modules.All()})
	alarms := alarmtest.Raiser(m, "a", "a")
	m.Equal(alarms.Raise(t.Context(), fsm.NoSpace, "a", "full"), nil)
	disarmBeforeSubmitting := func(string) bool {
		m.AsNode(func() { fsmtest.Must(m, fsm.DisarmAlarm, fsm.AlarmChange{Kind: fsm.NoSpace, Node: "a"}) })
		return true
	}
	alarms.Votes = disarmBeforeSubmitting
	m.Equal(alarms.Restate(t.Context(), fsm.NoSpace, "a", "it has room"), nil)
	m.Equal(len(alarms.Stored()), 0)
}

func TestBeforeVersion4AnAlarmKeepsItsReason(t *testing.T) {
	m := fsmtest.New(t, fsmtest.Options{Modules: modules.All(), Version: 3})
	alarms := alarmtest.Raiser(m, "a", "a")
	for _, kind := range []string{fsm.ArchiveUnreadable, fsm.OffsiteBehind, fsm.NoSpace} {
		m.Equal(alarms.Raise(t.Context(), kind, "a", "first"), nil)
		m.Equal(alarms.Raise(t.Context(), kind, "a", "second"), nil)
		got, _ := alarms.Find(kind, "a")
		m.Equal(got.Reason, "first")
	}
}

func TestSyncEndsOnlyTheAlarmsThatItOwns(t *testing.T) {
	m := fsmtest.New(t, fsmtest.Options{Modules: modules.All()})
	alarms := alarmtest.Raiser(m, "a", "a")
	owns := func(a fsm.Alarm) bool { return a.Kind == fsm.Safeguarding }
	m.Equal(alarms.Raise(t.Context(), fsm.ClockSkew, "a", ""), nil)
	m.Equal(alarms.Sync(t.Context(), owns, []fsm.Alarm{{Kind: fsm.Safeguarding, Node: "EUR"}}), nil)
	m.Equal(alarms.Sync(t.Context(), owns, []fsm.Alarm{{Kind: fsm.Safeguarding, Node: "USD"}}), nil)
	var about []string
	for _, a := range alarms.Stored() {
		about = append(about, a.Node)
	}
	m.Equal(about, []string{"a", "USD"})
}

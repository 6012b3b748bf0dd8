package fsm_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/store"
)

func TestWritesGoOnWhileAMajorityOfTheVotersHasRoom(t *testing.T) {
	for voters, wantAfter := range map[int64][]string{1: {"no_space"}, 2: {"no_space"}, 3: {"", "no_space"}, 5: {"", "", "no_space"}} {
		p := newProbe(t, fsmtest.Options{})
		for i, want := range wantAfter {
			full := fsm.AlarmChange{Kind: fsm.NoSpace, Node: string(rune('a' + i)), Voters: voters}
			p.AsNode(func() { fsmtest.Must(p.Machine, fsm.RaiseAlarm, full) })
			p.Equal(code(p.Apply(p.ask(byte(i+1), "a", 1))[0]), want)
		}
	}
}

func TestLostHistoryStopsWritesAndNoOperatorEndsIt(t *testing.T) {
	for version, wantKind := range map[uint32]string{5: fsm.Diverged, 6: fsm.HistoryLost} {
		p := newProbe(t, fsmtest.Options{Version: version})
		var alarm fsm.AlarmChange
		p.Read(func(v *store.View) { alarm.Kind, alarm.Node = fsm.HistoryAlarm(v) })
		p.Equal(alarm, fsm.AlarmChange{Kind: wantKind, Node: "epoch-1"})
		p.AsNode(func() { fsmtest.Must(p.Machine, fsm.RaiseAlarm, alarm) })
		p.Equal(code(p.Apply(p.ask(1, "a", 1))[0]), "writes_frozen")
		p.Read(func(v *store.View) {
			_, isLost := fsm.LostHistory(v)
			p.Equal(isLost, true)
		})
		if version == 6 {
			p.As(fsm.Actor{Kind: fsm.Operator, ID: "root"})
			_ = fsmtest.Rejects(p.Machine, fsm.DisarmAlarm, alarm, fsm.ErrNotPermitted)
		}
	}
}

func TestTheRecordOfTermsTellsHistoriesApart(t *testing.T) {
	p := newProbe(t, fsmtest.Options{})
	begin := func(term uint64) (begun fsm.Term) {
		p.AsNode(func() {
			fsmtest.Must(p.Machine, fsm.BeginTerm, fsm.TermBegun{Term: term})
			for range 3 {
				fsmtest.Must(p.Machine, fsm.Assert, fsm.Assertion{})
			}
		})
		p.Read(func(v *store.View) { begun, _ = fsm.TermOf(v, term) })
		return begun
	}
	second, fourth := begin(2), begin(4)
	for name, c := range map[string]struct {
		mark fsm.Mark
		want bool
	}{
		"an entry of an earlier term":          {fsm.Mark{Index: fourth.Index - 2, Term: 2, TermBegan: second.Time}, false},
		"an entry of the last term":            {fsm.Mark{Index: fourth.Index + 1, Term: 4, TermBegan: fourth.Time}, false},
		"one before the record of its term":    {fsm.Mark{Index: fourth.Index - 1, Term: 4}, false},
		"an earlier term that went on":         {fsm.Mark{Index: fourth.Index - 1, Term: 2, TermBegan: second.Time}, true},
		"a term that began at another time":    {fsm.Mark{Index: fourth.Index + 1, Term: 4, TermBegan: second.Time}, true},
		"a term that this history has skipped": {fsm.Mark{Index: second.Index + 1, Term: 3, TermBegan: second.Time}, true},
	} {
		p.Read(func(v *store.View) {
			if got := fsm.Contradicts(v, c.mark); got != c.want {
				t.Errorf("%s is contradicted: %t", name, got)
			}
		})
	}
}

package task

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/store"
)

func TestSafeguardingEndsAnAlarmWithoutACauseThroughItsLeadAlone(t *testing.T) {
	b, _ := openMonitored(t)
	b.AsNode(func() {
		fsmtest.Must(b.Machine, fsm.RaiseAlarm, fsm.AlarmChange{Kind: fsm.Safeguarding, Node: "aevion/EUR"})
	})
	b.Equal(Safeguarding().Pass(t.Context(), &leadOver{b: b}), nil)
	b.Read(func(v *store.View) { b.Equal(len(fsm.Alarms(v)), 0) })
}

package journeys_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/console/consoletest"
)

func TestOnCallDisarmsAnAlarmThatHasFrozenWrites(t *testing.T) {
	t.Parallel()
	o := openTreasury(t, identity.OnCall)
	_, err := fsm.RaiseAlarm.Submit(namedOperator{t.Context()}, o.Node, fsm.AlarmChange{Kind: fsm.Diverged, Node: "c", Reason: "another digest"})
	if err != nil {
		t.Fatal(err)
	}
	o.tess.Get(waiting).Reads("another digest").Presses("Disarm the alarm", "note", "replaced the node").Reads("Disarmed the alarm", "Nothing waits for you")
	o.shop.Posts("/transactions", map[string]any{"postings": []any{consoletest.Posting("customers:ann", "fees", 1_00)}})
	o.has("customers:ann", 99_00)
	o.auditLog().Reads("tess disarmed the alarm", "replaced the node")
}

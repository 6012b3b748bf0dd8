package fsm_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/store"
)

func foundedAt(t *testing.T, version uint32) *probe {
	p := newProbe(t, fsmtest.Options{Version: version})
	p.admit(fsm.Admission{Node: "node-1", Address: "a:1"})
	p.As(operator)
	return p
}

func TestAnInterruptedJoinIsRetriedFromVersion5On(t *testing.T) {
	for version, refusals := range map[uint32][]*fsm.Rejection{4: {fsm.ErrTokenInvalid}, 5: nil} {
		p := foundedAt(t, version)
		fsmtest.Must(p.Machine, fsm.CreateToken, fsm.TokenCreated{Hash: "aa", Lifetime: store.Hour})
		join := fsm.Admission{Node: "node-2", Token: "aa", Key: "k"}
		p.admit(join)
		p.admit(join, refusals...)
	}
}

func TestTheAlarmAboutAFullDiskEndsWithItsNodeFromVersion6On(t *testing.T) {
	for version, stays := range map[uint32]bool{5: true, 6: false} {
		p := foundedAt(t, version)
		p.AsNode(func() { fsmtest.Must(p.Machine, fsm.RaiseAlarm, fsm.AlarmChange{Kind: fsm.NoSpace, Node: "node-1"}) })
		fsmtest.Must(p.Machine, fsm.RemoveMember, fsm.Removal{Node: "node-1"})
		p.Read(func(v *store.View) {
			_, isRaised := fsm.AlarmOf(v, fsm.NoSpace, "node-1")
			p.Equal(isRaised, stays)
		})
	}
}

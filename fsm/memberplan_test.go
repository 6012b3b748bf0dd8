package fsm_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/store"
)

// planned is a probe that a has founded, and that b and c are to join.
func planned(t *testing.T) *probe {
	p := newProbe(t, fsmtest.Options{})
	founding := fsm.Founding{Founder: fsm.Admission{Node: "a"}, Others: []fsm.Admission{{Node: "b", Token: "0b"}, {Node: "c", Token: "0c"}}}
	p.AsNode(func() { fsmtest.Must(p.Machine, fsm.PlanMembers, founding) })
	p.As(operator)
	return p
}

func TestAPlannedTokenWaitsForItsNodeAndWorksOnOneMachine(t *testing.T) {
	p := planned(t)
	p.Advance(30 * store.Day)
	p.admit(fsm.Admission{Node: "c", Token: "0b", Key: "k1"}, fsm.ErrTokenInvalid)
	p.admit(fsm.Admission{Node: "d", Token: "0b", Key: "k1"}, fsm.ErrTokenInvalid)
	p.admit(fsm.Admission{Node: "b", Token: "0b", Key: "k1"})
	p.admit(fsm.Admission{Node: "b", Token: "0b", Key: "k2"}, fsm.ErrTokenInvalid)
	p.admit(fsm.Admission{Node: "b", Token: "0b", Key: "k1"}) // The answer was lost.
	p.AsNode(func() {
		fsmtest.Must(p.Machine, fsm.Announce, fsm.Announcement{Node: "b", Seen: fsm.Announced{Boots: 1}})
	})
	p.admit(fsm.Admission{Node: "b", Token: "0b", Key: "k1"}, fsm.ErrMemberExists)

	fsmtest.Must(p.Machine, fsm.RemoveMember, fsm.Removal{Node: "c"})
	p.admit(fsm.Admission{Node: "c", Token: "0c", Key: "k3"}, fsm.ErrMemberRemoved)
}

// One operator can make a token, but under dual control it takes two to give a vote.
func TestAnOperatorsTokenBringsNoPlannedVote(t *testing.T) {
	p := planned(t)
	fsmtest.Must(p.Machine, fsm.CreateToken, fsm.TokenCreated{Hash: "aa", Lifetime: store.Hour})
	p.admit(fsm.Admission{Node: "c", Token: "aa"})
	p.Read(func(v *store.View) {
		waiting := fsm.PlannedMembers(v)
		p.Equal([]any{len(waiting), waiting[0].ID}, []any{1, "b"})
	})
}

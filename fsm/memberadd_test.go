package fsm_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/store"
)

func replacing(old, node, address string, token store.ID) fsm.Addition {
	return fsm.Addition{Nodes: []fsm.Admission{{Node: node, Address: address, Token: token}}, Replaces: old}
}

func TestAnAdditionMayBeRepeatedCorrectedAndRevoked(t *testing.T) {
	p := planned(t)
	for range 2 {
		fsmtest.Must(p.Machine, fsm.AddMembers, replacing("a", "d", "typo:1", "0d"))
	}
	_ = fsmtest.Rejects(p.Machine, fsm.AddMembers, replacing("a", "e", "e:1", "0e"), fsm.ErrMemberExists)
	fsmtest.Must(p.Machine, fsm.AddMembers, replacing("a", "d", "d:1", "1d"))
	p.admit(fsm.Admission{Node: "d", Token: "0d", Key: "k"}, fsm.ErrTokenInvalid)
	fsmtest.Must(p.Machine, fsm.RevokeToken, fsm.Revocation{Hash: "1d"})
	p.admit(fsm.Admission{Node: "d", Token: "1d", Key: "k"}, fsm.ErrTokenInvalid)

	fsmtest.Must(p.Machine, fsm.AddMembers, replacing("a", "d", "d:1", "2d"))
	p.admit(fsm.Admission{Node: "d", Token: "2d", Key: "k"}) // It dies before it votes.
	fsmtest.Must(p.Machine, fsm.AddMembers, replacing("d", "e", "d:1", "0e"))
	p.admit(fsm.Admission{Node: "e", Token: "0e", Key: "k"})
	_ = fsmtest.Rejects(p.Machine, fsm.RevokeToken, fsm.Revocation{Hash: "0e"}, fsm.ErrTokenUnknown)
	p.Read(func(v *store.View) {
		e, _ := fsm.MemberOf(v, "e")
		p.Equal([]any{fsm.Removed(v, "d"), e.Planned.Replaces}, []any{true, "a"})
	})
}

func TestARepeatedAdditionDoesNotDropTheNodeThatItReplaces(t *testing.T) {
	p := planned(t)
	fsmtest.Must(p.Machine, fsm.AddMembers, replacing("", "d", "d:1", "0d"))
	fsmtest.Must(p.Machine, fsm.AddMembers, replacing("a", "d", "d:1", "0d"))
	p.Read(func(v *store.View) {
		d, _ := fsm.MemberOf(v, "d")
		p.Equal(d.Planned.Replaces, "a")
	})

	fsmtest.Must(p.Machine, fsm.AddMembers, replacing("", "e", "e:1", "0e"))
	p.admit(fsm.Admission{Node: "e", Token: "0e", Key: "k"})
	fsmtest.Must(p.Machine, fsm.AddMembers, replacing("", "e", "e:1", "0e"))
	refusal := fsmtest.Rejects(p.Machine, fsm.AddMembers, replacing("b", "e", "e:1", "0e"), fsm.ErrMemberExists)
	reason, _ := refusal.Detail("reason")
	p.Equal(reason.Text, "has joined without replacing b. To give it that place, run: coffer cluster remove b")
}

func TestOnlyTheSameMachineRepeatsAJoinThatBrokeOff(t *testing.T) {
	p := planned(t)
	fsmtest.Must(p.Machine, fsm.CreateToken, fsm.TokenCreated{Hash: "aa", Lifetime: store.Hour})
	p.admit(fsm.Admission{Node: "d", Token: "aa", Key: "k1"})
	p.admit(fsm.Admission{Node: "d", Token: "aa", Key: "k2"}, fsm.ErrTokenInvalid)
	p.admit(fsm.Admission{Node: "e", Token: "aa", Key: "k1"}, fsm.ErrTokenInvalid)
	p.admit(fsm.Admission{Node: "d", Token: "aa", Key: "k1"})
}

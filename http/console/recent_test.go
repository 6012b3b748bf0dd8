package console

import (
	"slices"
	"testing"

	"coffer/fsm"
)

func TestWhatIsOverwrittenDuringAVisitIsLeftOut(t *testing.T) {
	l := latest[int]{values: make([]int, 3)}
	for i := range 5 {
		l.add(i)
	}
	var seen []int
	for i := range l.all {
		seen = append(seen, i)
		l.add(9)
	}
	if !slices.Equal(seen, []int{4, 3}) {
		t.Errorf("seen %v", seen)
	}
}

func TestNotingACommandAllocatesNothing(t *testing.T) {
	r := NewRecent()
	if n := testing.AllocsPerRun(100, func() { r.Answered(fsm.Answered{Command: "wallet.transfer/1"}) }); n != 0 {
		t.Errorf("%v allocations", n)
	}
}

func TestTheRolesOfAnInvitationDoNotBuryTheTour(t *testing.T) {
	r := NewRecent()
	for _, operator := range []string{"ann", Inviter} {
		r.Answered(fsm.Answered{Command: "identity.grant_role/1", Actor: fsm.Actor{Kind: fsm.Operator, ID: operator}})
	}
	if shown := slices.Collect(r.business.all); len(shown) != 1 || shown[0].Actor.ID != "ann" {
		t.Errorf("the feed shows %v", shown)
	}
}

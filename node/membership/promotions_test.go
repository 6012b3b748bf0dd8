package membership

import (
	"fmt"
	"strings"
	"testing"

	"coffer/fsm"
)

func TestWhichPlannedMembersVoteTogether(t *testing.T) {
	for _, c := range []struct{ voters, planned, want string }{
		{"a", "b", "[]"},
		{"a", "b c", "[[b c]]"},
		{"a", "b:a", "[[b]]"},
		{"a", "b:gone c", "[[b c]]"},
		{"a b c", "d", "[]"},
		{"a b c", "d:c e", "[[d]]"},
		{"a b", "d:gone e", "[[d] [e]]"},
	} {
		var planned []fsm.Member
		for text := range strings.FieldsSeq(c.planned) {
			id, replaces, _ := strings.Cut(text, ":")
			planned = append(planned, fsm.Member{ID: id, Planned: &fsm.Planned{Replaces: replaces}})
		}
		if got := fmt.Sprint(promotions(planned, strings.Fields(c.voters))); got != c.want {
			t.Errorf("%s beside %s: %s, want %s", c.planned, c.voters, got, c.want)
		}
	}
}

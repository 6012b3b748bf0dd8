package operator

import (
	"strings"
	"testing"

	"coffer/http/admin"
)

func TestAllIsNotCalledWellWhileANodeWithoutAVoteIsSilent(t *testing.T) {
	for answers, want := range map[bool]string{true: "All is well.", false: "without a vote does not answer."} {
		overview := admin.Overview{Well: true, Members: make([]admin.Member, 2)}
		overview.Members[0].Voter = true
		overview.Members[0].Reachable = true
		overview.Members[1].Reachable = answers
		if got := verdict(&overview); !strings.HasSuffix(got, want) {
			t.Errorf("the verdict is %q, want %q", got, want)
		}
	}
}

package operator

import (
	"testing"

	"coffer/http/admin"
)

func TestTheStatusSaysWhatSilentVotersMeanForWrites(t *testing.T) {
	up := admin.Member{ID: "up", Voter: true, Reachable: true}
	b, c := admin.Member{ID: "b", Voter: true}, admin.Member{ID: "c", Voter: true}
	for want, members := range map[string][]admin.Member{
		"": {up, {ID: "no voter"}},
		"warning: no response from c. 2 of 3 voting nodes respond: the next failure stops all writes.\n":                 {up, up, c},
		"warning: no response from c. 4 of 5 voting nodes respond: writes go on, even if 1 more of them should fail.\n":  {up, up, up, up, c},
		"warning: no response from b, c. 1 of 3 voting nodes respond: that is no majority, so this node cannot write.\n": {up, b, c},
	} {
		if got := voterWarning(members); got != want {
			t.Errorf("the status says %q, want %q", got, want)
		}
	}
}

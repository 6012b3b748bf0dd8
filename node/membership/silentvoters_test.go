package membership

import (
	"testing"
	"time"

	"coffer/cluster"
)

func TestASilentVoterIsNamedOnceForEachOutage(t *testing.T) {
	answers := cluster.Peer{Member: cluster.Member{ID: "c", Voter: true}, Status: &cluster.PeerStatus{}}
	silent := cluster.Peer{Member: answers.Member}
	var voters silentVoters
	for _, step := range []struct {
		what    string
		term    uint64
		seconds int64
		peer    cluster.Peer
		named   bool
	}{
		{"it answers", 1, 0, answers, false},
		{"one question fails, long after the last", 1, 300, silent, false},
		{"a minute is not over", 1, 359, silent, false},
		{"a minute is over", 1, 360, silent, true},
		{"it stays away", 1, 900, silent, false},
		{"it is back", 1, 905, answers, false},
		{"it fails again", 1, 910, silent, false},
		{"the second outage lasts", 1, 970, silent, true},
		{"another term begins", 2, 975, silent, false},
		{"it lasts in that term", 2, 1035, silent, true},
		{"it has lost its vote", 2, 1040, silentPeer("c"), false},
		{"a node without a vote stays away", 2, 2000, silentPeer("c"), false},
	} {
		overdue := voters.note(step.term, []cluster.Peer{step.peer}, time.Unix(step.seconds, 0))
		if (len(overdue) > 0) != step.named {
			t.Errorf("%s: %d voters are named", step.what, len(overdue))
		}
	}
}

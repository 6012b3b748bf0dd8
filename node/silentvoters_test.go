package node

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"coffer/cluster"
	"coffer/fsm/settings"
	"coffer/node/operator"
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

func TestADeadVoterReachesTheOperator(t *testing.T) {
	t.Parallel()
	receiver := newAlertReceiver(t)
	c, nodes := hostCluster(t, withMetricsAddress, func(c *Config) { c.Environment[settings.AlertURL.Name] = receiver.url })
	leader := nodes["node-1"]
	defer leader.end(t)
	c.promoteBoth(nodes)
	nodes["node-3"].end(t)
	leader.turn(t)

	metrics := leader.scrape(t)
	metrics.within(t, `coffer_raft_voter_reachable{peer="node-3"}`, 0, 0)
	var status strings.Builder
	if err := operator.ShowCluster(t.Context(), leader.dir.Path, &status); err != nil {
		t.Error(err)
	}
	if !strings.Contains(status.String(), "\nwarning: no answer from node-") {
		t.Errorf("the status has no warning:\n%s", &status)
	}

	leader.recording.Lock()
	leader.silentVoters.voters["node-3"] = silence{since: time.Now().Add(-voterTimeout)}
	leader.recording.Unlock()
	leader.turn(t)
	receiver.awaits(t, "voter node-3 has not answered the leader for 60 s")

	// Without a majority nobody calls the URL, but the last node can still be scraped.
	nodes["node-2"].end(t)
	leader.until(t, "the leader steps down", func(s scraped) bool { return s["coffer_raft_state"] != stateNumber["Leader"] })
	code, body := requestText(t, http.DefaultClient, "GET", leader.metricsURL(t)+"/metrics")
	if code != http.StatusOK || !strings.Contains(body, "\ncoffer_raft_state ") {
		t.Errorf("a scrape without a leader returns %d", code)
	}
}

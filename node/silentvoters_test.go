package node

import (
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"coffer/fsm/settings"
	"coffer/node/command/operator"
)

func TestADeadVoterReachesTheOperator(t *testing.T) {
	t.Parallel()
	receiver := newAlertReceiver(t)
	var ahead atomic.Int64 // of all clocks
	c, nodes := hostCluster(t, withMetricsAddress, func(c *Config) {
		c.Environment[settings.AlertURL.Name] = receiver.url
		c.Clock = func() time.Time { return time.Now().Add(time.Duration(ahead.Load())) }
	})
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
	if !strings.Contains(status.String(), "\nwarning: no response from node-") {
		t.Errorf("the status has no warning:\n%s", &status)
	}

	ahead.Store(int64(time.Minute))
	leader.turn(t)
	receiver.awaits(t, "voting node node-3 has not responded to the leader for 60 s")

	// Without a majority nobody calls the URL, but the last node can still be scraped.
	nodes["node-2"].end(t)
	leader.until(t, "the leader steps down", func(s scraped) bool { return s["coffer_raft_state"] != stateNumber["Leader"] })
	code, body := requestText(t, http.DefaultClient, "GET", leader.metricsURL(t)+"/metrics")
	if code != http.StatusOK || !strings.Contains(body, "\ncoffer_raft_state ") {
		t.Errorf("a scrape without a leader returns %d", code)
	}
}

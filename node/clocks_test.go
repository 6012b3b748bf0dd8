package node

import (
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"coffer/fsm"
	coffer "coffer/http"
)

// turn is one turn of the leader's task that looks at the members, which comes every
// five seconds.
func (h *hosted) turn(t *testing.T) {
	t.Helper()
	if err := h.members.RecordMembers().Pass(t.Context(), lead{h.Node}); err != nil {
		t.Fatal(err)
	}
}

// A leader whose clock is wrong names itself and nobody else, and another node leads.
// Once the clock is right again, all is as before.
func TestALeaderWithAWrongClockGivesWay(t *testing.T) {
	t.Parallel()
	ahead := map[string]*atomic.Int64{"node-1": {}, "node-2": {}, "node-3": {}}
	c, nodes := hostCluster(t, func(c *Config) {
		own := ahead[filepath.Base(c.DataDir)]
		c.Clock = func() time.Time { return time.Now().Add(time.Duration(own.Load())) }
	})
	for id, h := range nodes {
		defer func() {
			h.end(t)
			if t.Failed() {
				t.Logf("log of %s:\n%s", id, h.log)
			}
		}()
	}
	c.promoteBoth(nodes)
	ahead["node-1"].Store(int64(10 * time.Minute))
	nodes["node-1"].turn(t)
	eventually(t, "another node leads", func() bool {
		leader := nodes["node-2"].cluster.Status().Leader
		return leader != "" && leader != "node-1" && nodes[leader].prepared.Load()
	})
	for _, id := range []string{"node-2", "node-3"} {
		wantReadiness(t, nodes[id], "", 200, "")
	}
	wantReadiness(t, nodes["node-1"], "", 503, "from those of the other nodes")
	leader := nodes[nodes["node-2"].cluster.Status().Leader]
	leader.turn(t)
	if raised := leader.alarms(); len(raised) != 1 || raised[0].Kind != fsm.ClockSkew || raised[0].Node != "node-1" ||
		!strings.Contains(raised[0].Reason, "from the clocks of the other nodes") {
		t.Errorf("alarms are %+v", raised)
	}
	ahead["node-1"].Store(0)
	leader.turn(t)
	eventually(t, "the node is ready again", func() bool { return len(nodes["node-1"].Reasons(coffer.Role(""))) == 0 })
	if raised := leader.alarms(); len(raised) > 0 {
		t.Errorf("alarms are %+v", raised)
	}
}

// A stop of a month is no wrong clock: the node starts, the old token is too old and
// a new one is good.
func TestANodeThatWasOffForAMonthStartsAndWorks(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for _, later := range []time.Duration{0, 31 * 24 * time.Hour, 0} { // and back, after a clock that was wrong
		h := mustHost(t, dir, func(c *Config) { c.Clock = func() time.Time { return time.Now().Add(later) } })
		c := newClient(h.URL())
		who := c.register(t, "after-"+strconv.FormatUint(h.boot, 10)+"@example.org", 1, "KZT")
		if held := c.balances(t, who.token); len(held) != 1 {
			t.Errorf("%v later: wallets %v", later, held)
		}
		c.close()
		h.end(t)
	}
}

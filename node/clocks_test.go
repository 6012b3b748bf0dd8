package node

import (
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"coffer/cluster"
	"coffer/fsm"
	coffer "coffer/http"
)

// TestTheClockOfMostVotersIsRight asks how far the clock of b is off.
func TestTheClockOfMostVotersIsRight(t *testing.T) {
	peer := func(id string, offset, roundTrip time.Duration) cluster.Peer {
		return cluster.Peer{Member: cluster.Member{ID: id, Voter: true}, Status: &cluster.PeerStatus{}, ClockOffset: offset, RoundTrip: roundTrip}
	}
	nonvoter := func(id string, offset time.Duration) cluster.Peer {
		p := peer(id, offset, 0)
		p.Voter = false
		return p
	}
	own, silent := peer("b", 0, 0), cluster.Peer{Member: cluster.Member{ID: "c", Voter: true}}
	const s = time.Second
	for name, c := range map[string]struct {
		peers  []cluster.Peer
		leader string
		want   time.Duration
	}{
		"alone":                     {[]cluster.Peer{own}, "b", 0},
		"a peer's":                  {[]cluster.Peer{peer("a", 0, 0), own, peer("c", 9*s, 0)}, "a", 0},
		"the leader's":              {[]cluster.Peer{peer("a", 9*s, 0), own, peer("c", 0, 0)}, "a", 0},
		"its own":                   {[]cluster.Peer{peer("a", 9*s, 0), own, peer("c", 8*s, 0)}, "a", -8 * s},
		"its own, which leads":      {[]cluster.Peer{peer("a", -9*s, 0), own, peer("c", -9*s, 0)}, "b", 9 * s},
		"seen by another":           {[]cluster.Peer{peer("a", 0, 0), peer("b", 9*s, 0), peer("c", 0, 0)}, "a", 9 * s},
		"seen by one that is wrong": {[]cluster.Peer{peer("a", 0, 0), peer("b", -9*s, 0), peer("c", -9*s, 0)}, "a", 0},
		"of two the follower's":     {[]cluster.Peer{peer("a", 2*s, 0), own, silent}, "a", -2 * s},
		"of two not the leader's":   {[]cluster.Peer{peer("a", 2*s, 0), own, silent}, "b", 0},
		"of four not one":           {[]cluster.Peer{own, peer("a", 0, 0), peer("c", 0, 0), peer("d", 7*s, 0)}, "a", 0},
		"of four not the follower":  {[]cluster.Peer{own, peer("a", 0, 0), peer("c", -7*s, 0), peer("d", 7*s, 0)}, "a", 0},
		"without a vote no say":     {[]cluster.Peer{own, peer("a", 0, 0), peer("c", 0, 0), nonvoter("d", 7*s), nonvoter("e", 7*s), nonvoter("f", 7*s)}, "a", 0},
		"a nonvoter's own":          {[]cluster.Peer{nonvoter("b", 0), peer("a", 5*s, 0), peer("c", 5*s, 0), peer("d", 5*s, 0)}, "a", -5 * s},
		"a slow answer is no proof": {[]cluster.Peer{peer("a", 2*s, 4*s), own}, "a", 0},
		"half of it is":             {[]cluster.Peer{peer("a", 2*s, 2*s), own}, "a", -s},
	} {
		if got := clockOff(c.peers, "b", c.leader); got != c.want {
			t.Errorf("%s: %v off, want %v", name, got, c.want)
		}
	}
}

// turn is one turn of the leader's task that looks at the members, which comes every
// five seconds.
func (h *hosted) turn(t *testing.T) {
	t.Helper()
	if err := h.recordMembers().Pass(t.Context(), lead{h.Node}); err != nil {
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
	wantReadiness(t, nodes["node-1"], "", 503, "off those of the others")
	leader := nodes[nodes["node-2"].cluster.Status().Leader]
	leader.turn(t)
	if raised := leader.alarms(); len(raised) != 1 || raised[0].Kind != fsm.ClockSkew || raised[0].Node != "node-1" ||
		!strings.Contains(raised[0].Reason, "off those of the others") {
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

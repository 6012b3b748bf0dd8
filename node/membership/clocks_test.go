package membership

import (
	"testing"
	"time"

	"coffer/cluster"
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
		if got := ClockOff(c.peers, "b", c.leader); got != c.want {
			t.Errorf("%s: %v off, want %v", name, got, c.want)
		}
	}
}

//go:build linux

package rig

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"coffer/node/tools/testenv"
)

// fault is one way to break a running cluster, and what must hold meanwhile. All
// nodes run again when it ends.
type fault struct {
	name        string
	few, stated int // how often it is tried: as a test, and with FAULTS
	inflict     func(t *testing.T, c *Cluster, l *Load, random *rand.Rand, count int)

	// With FAULTS:
	lap   int           // how often one cluster meets it
	lanes int           // clusters side by side on each core; one in all if it is 0
	pace  time.Duration // how long a client rests after each request
	stock bool          // reads are confirmed by raft's own VerifyLeader: what is stale is counted

	// found makes and starts the cluster of a lap, where that of Prepare will not do.
	found func(t *testing.T, seed uint64) *Cluster
	// before starts what all laps share. It may be nil.
	before func(t *testing.T)
	// destroys says that the fault leaves no node, and judges the end itself.
	destroys bool
}

var faults = []fault{
	{name: "T1_kill_one", few: 2, stated: 500, inflict: killOne, lap: 20, lanes: 1, pace: 20 * time.Millisecond},
	{name: "T2_kill_all", few: 1, stated: 200, inflict: killAll, lap: 20, lanes: 1, pace: 20 * time.Millisecond},
	{name: "T4_crash_sites", few: 2, stated: 1600, inflict: crashAnywhere, lap: 25, lanes: 1, pace: 5 * time.Millisecond},
	{name: "T7_disk_errors", few: 2, stated: 200, inflict: diskErrors, lap: 12},
	{name: "T8_partitions", few: 2, stated: 200, inflict: cutNetwork, lap: 2, lanes: 3, pace: 50 * time.Millisecond},
	{name: "T9_paused_leader", few: 1, stated: 2000, inflict: pauseLeader, lap: 10, lanes: 3, pace: 20 * time.Millisecond},
	{name: "T9_stock_reads", stated: 200, inflict: pauseLeader, lap: 10, lanes: 3, pace: 20 * time.Millisecond, stock: true},
	{name: "T19_rolling_restart", few: 1, stated: 20, inflict: restartAll, lap: 4},
	{name: "T20_repeats", few: 400, stated: 1_000_000, inflict: repeatWrites, lap: 50_000},
	{name: "T21_backup", few: 1, stated: 20, inflict: backUp, lap: 3, found: foundForProduction},
	{name: "T17_membership", stated: 100, inflict: changeMembers, lap: 2, lanes: 2, pace: 20 * time.Millisecond},
	{name: "T23_mixed_releases", stated: 50, inflict: mixReleases, lap: 25, pace: 20 * time.Millisecond, found: foundByPrevious},
	{name: "T24_postings", stated: 200, inflict: killUnderPostings, lap: 5, lanes: 1, pace: 2 * time.Millisecond},
	{name: "T25_site_lost", stated: 200, inflict: loseSite, lap: 1, lanes: 2, pace: 30 * time.Millisecond, before: startOutside, found: foundShipping(), destroys: true},
	{name: "T25_site_lost_waiting", stated: 200, inflict: loseSite, lap: 1, lanes: 2, pace: 30 * time.Millisecond, before: startOutside, found: foundShipping("--offsite-wait"), destroys: true},
	{name: "T27_bank_link", stated: 300, inflict: breakLink, lap: linkLap, lanes: 2, destroys: true},
	{name: "T28_bad_disk", stated: 300, inflict: damageDisks, lap: 6, lanes: 2, pace: 40 * time.Millisecond, found: foundScrubbing},
}

// TestFaults inflicts all of them. As a test they meet two clusters, one after the
// other, so that each begins where another one has been; with FAULTS each has
// clusters of its own, and several of them side by side.
func TestFaults(t *testing.T) {
	t.Parallel()
	if atLength {
		for _, f := range faults {
			t.Run(f.name, func(t *testing.T) { newLongRun(f, testenv.Seed(t)).run(t) })
		}
		return
	}
	const clusters = 2 // side by side, each for its share of the faults
	for first := range clusters {
		t.Run(fmt.Sprintf("cluster %d", first+1), func(t *testing.T) {
			t.Parallel()
			inflictFew(t, first, clusters)
		})
	}
}

// inflictFew tries every so-manieth fault from the first on, a few times each, on one
// cluster.
func inflictFew(t *testing.T, first, step int) {
	firstSeed := testenv.Seed(t)
	c := New(t, drained...)
	for i := first; i < len(faults); i += step {
		f := faults[i]
		if f.few == 0 {
			continue
		}
		t.Run(f.name, func(t *testing.T) {
			defer c.hand(c.t)
			c.hand(t)
			seed := firstSeed + uint64(i)
			l := NewLoad(t, c, seed)
			f.inflict(t, c, l, randomOf(seed), rounds(f.few, f.stated))
			l.Settle()
			t.Logf("seed %d: %s%s", seed, l.Counts, &l.figures)
		})
		if t.Failed() {
			return
		}
	}
	c.Finish(NewLoad(t, c, firstSeed+uint64(len(faults))))
}

// drained lets balancers see that a node stops.
var drained = []string{"--drain-delay", "300ms"}

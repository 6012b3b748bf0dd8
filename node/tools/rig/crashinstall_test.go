//go:build linux

package rig

import (
	"context"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"
)

// TestT4CrashedInstall kills a follower at the calls with which it puts a received
// state in the place of its own, and nodes that drop the oldest entries of their
// logs. Whatever is left is the old state or the new one, and they go on.
func TestT4CrashedInstall(t *testing.T) {
	needsTime(t)
	tracer := tracing(t)
	seed, random := newSeed(t)
	c := New(t, forgetful...)
	f := newFiller(t, c, seed, 400)
	l := NewLoad(t, c, seed)
	sites := newCrashes(seed)
	count := rounds(8, 300)
	until := deadline()
	for sites.total() < count && sites.aimed < 5*count && !t.Failed() && time.Now().Before(until) {
		c.crashInstalls(t, tracer, f, l, sites, random)
		for range 4 {
			c.crashCut(t, tracer, f, l, sites, random)
		}
		c.Agree(l)
	}
	hasHitCut := func() bool { return slices.ContainsFunc(slices.Collect(maps.Keys(sites.at)), isCut) }
	for extra := 0; extra < maxExtraRounds && !hasHitCut() && !t.Failed(); extra++ {
		c.crashCut(t, tracer, f, l, sites, random)
	}
	sites.report(t)
	if !hasHitCut() {
		t.Errorf("seed %d: no crash has hit a cut of the log", seed)
	}
	if !t.Failed() {
		c.Finish(l)
	}
}

func isCut(site string) bool { return strings.HasPrefix(site, cutSite) }

// installCalls are those of an install, with how many one thread may make.
var installCalls = []struct {
	name string
	most int
}{{"renameat", 2}, {"renameat", 1}, {"unlinkat", 1}, {"fsync", 4}, {"fdatasync", 4}, {"pwrite64", 300}, {"ftruncate", 1}}

// crashInstalls kills one receiver until it has installed what it is sent.
func (c *Cluster) crashInstalls(t *testing.T, tracer string, f *filler, l *Load, sites *crashes, random *rand.Rand) {
	receiver, was := c.leaveBehind(t, f, random)
	l.Start(2, 1)
	l.AwaitProgress(5)
	for tries := 0; tries < 8 && inspectStopped(t, receiver.Dir).Applied <= was.LastIndex; tries++ {
		one := installCalls[random.IntN(len(installCalls))]
		sites.aimed++
		receiver.Launch()
		Eventually(t, receiver.ID+" answers", func() bool { _, err := receiver.Status(); return err == nil || !receiver.Running() })
		s := scenario{over: func() bool { return installed(receiver, was.LastIndex) && len(receiver.received()) == 0 }}
		text, ended := c.killed(tracer, s, receiver, one.name, 1+random.IntN(one.most))
		receiver.Kill()
		site, ok := siteOf(text, receiver.Dir, one.name)
		if !ended || !ok {
			continue
		}
		sites.happened(t, "a follower receives a state, "+site, func() {
			mustRun(t, "check", "--data-dir", receiver.Dir)
			if told := inspectStopped(t, receiver.Dir); told.Applied < was.Applied {
				t.Errorf("it holds entry %d, it held %d", told.Applied, was.Applied)
			}
		})
		if t.Failed() {
			t.Logf("trace:\n%s", text[max(0, len(text)-4000):])
			return
		}
	}
	receiver.Start()
	l.AwaitProgress(5)
	l.Stop()
	c.AwaitLevel()
	l.Settle()
	c.awaitNoCopies()
}

// cutSite begins the name of every crash that has hit a cut of the log.
const cutSite = "a node drops its oldest entries, "

// entriesForCut is how many entries a log needs before a node cuts it. A cut leaves 1,024 entries
// whatever their size, and the node waits until it can remove at least 64.
const entriesForCut = 1024 + 64

// crashCut kills a node while it drops the oldest entries of its log: it is started
// with a smaller budget than the log has.
func (c *Cluster) crashCut(t *testing.T, tracer string, f *filler, l *Load, sites *crashes, random *rand.Rand) {
	victim := aFollower(c, random)
	victim.Stop()
	victim.Start("--log-budget", "1073741824")
	pouring, done := context.WithCancel(t.Context())
	poured := make(chan struct{})
	go func() { defer close(poured); f.pour(pouring) }()
	Eventually(t, "a log above the budget", func() bool {
		status, err := victim.Status()
		return err == nil && status.LogBytes > 60<<20
	})
	Eventually(t, "a log with enough entries for a cut", func() bool {
		status, err := victim.Status()
		return err == nil && status.LogLast-status.LogFirst >= entriesForCut
	})
	done()
	<-poured
	c.AwaitLevel()
	was := inspectStopped(t, victim.stopped())
	victim.Start()
	// Raft cuts nothing before it has applied an entry, and the node then waits for its next look
	// at the log. The cluster still appends the note of this start and, within ten seconds, the leader's
	// comparison of digests. A kill that hits one of those entries counts as an append.
	Eventually(t, "an entry is applied after the start", func() bool {
		status, err := victim.Status()
		return err == nil && status.Applied > was.LastIndex
	})
	c.AwaitLevel()
	end := c.logEnd()
	call := bolt[random.IntN(len(bolt))]
	sites.aimed++
	s := scenario{file: "raft.db", over: func() bool {
		status, err := victim.Status()
		return err == nil && status.LogFirst > was.LogFirst
	}}
	text, ended := c.killed(tracer, s, victim, call, 1+random.IntN(3))
	goesOn := func() {
		if !victim.Running() {
			victim.Start()
		}
		l.Settle()
		c.AwaitLevel()
	}
	site, ok := siteOf(text, victim.Dir, call)
	if !ended || !ok {
		goesOn()
		return
	}
	what := "a node appends, "
	if c.logEnd() == end { // there was nothing to append, so only a cut has written to raft.db
		what = cutSite
	}
	sites.happened(t, what+site, goesOn)
}

// stopped stops a node and returns its directory.
func (n *Node) stopped() string {
	n.Stop()
	return n.Dir
}

// logEnd is the newest entry of the leader.
func (c *Cluster) logEnd() uint64 {
	status, err := c.Leader().Status()
	check(c.t, err)
	return status.LogLast
}

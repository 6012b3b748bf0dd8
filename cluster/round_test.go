package cluster

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

// neverStepsDown gives the first node a lease that outlasts the test: cut off, it goes on believing that it leads,
// as a process does that was stopped and has just woken up.
func neverStepsDown(cfg *Config) {
	if cfg.NodeID == "node-1" {
		cfg.Timing.Heartbeat, cfg.Timing.Election, cfg.Timing.LeaderLease = time.Minute, time.Minute, time.Minute
	}
}

func TestAFormerLeaderConfirmsNoRead(t *testing.T) {
	t.Parallel()
	g := newGroup(t, 3, neverStepsDown)
	old := g.members[0]
	rest := g.members[1:]
	old.propose(t, "once set key old")
	g.network.isolate(old.id, true, ids(rest)...)
	fresh := g.leaderAmong(rest...)
	fresh.propose(t, "once set key new")

	if !old.Ready() {
		t.Fatal("the old leader knows already, the test shows nothing")
	}
	if index, err := old.ReadIndex(g.within(300 * time.Millisecond)); err == nil {
		t.Errorf("the old leader confirmed index %d without its voters", index)
	}
	waiting := make(chan string, 8)
	for range cap(waiting) {
		go func() {
			got, err := old.read(g.within(time.Minute), "key")
			if err != nil {
				got = "new" // refused, which is right too
			}
			waiting <- got
		}()
	}
	eventually(t, "questions wait in the network", func() bool { return g.network.blocked() > 0 })
	g.network.isolate(old.id, false, ids(rest)...)
	for range cap(waiting) {
		if got := <-waiting; got != "new" {
			t.Errorf("a former leader reads %q", got)
		}
	}
	eventually(t, "the old leader reads the new value", func() bool {
		got, err := old.read(g.within(time.Second), "key")
		return err == nil && got == "new"
	})
	g.agree()
}

// Raft's own way counts non-voters: a leader cut off from both other voters confirms itself. Ours does not.
func TestANonvoterConfirmsNoRead(t *testing.T) {
	t.Parallel()
	g := newGroup(t, 3, func(cfg *Config) {
		cfg.Timing.Heartbeat, cfg.Timing.Election, cfg.Timing.LeaderLease = time.Minute, time.Minute, time.Minute
	})
	leader, rest := g.members[0], g.members[1:]
	nonvoter := g.add("node-4")
	g.start(nonvoter, false)
	_, err := leader.AddNonvoter(g.within(time.Minute), 0, nonvoter.id, nonvoter.address)
	must(t, err)
	leader.propose(t, "once before")
	eventually(t, "the non-voter follows", func() bool { return nonvoter.machine.visible.Load() == leader.machine.visible.Load() })
	_, err = leader.ReadIndex(g.within(time.Minute))
	must(t, err)
	g.network.isolate(leader.id, true, ids(rest)...)
	stock := make(chan error, 1)
	go func() { stock <- leader.raft().VerifyLeader().Error() }()
	if index, err := leader.ReadIndex(g.within(500 * time.Millisecond)); err == nil {
		t.Errorf("confirmed index %d through a non-voter", index)
	}
	select {
	case err := <-stock:
		if err != nil {
			t.Errorf("stock VerifyLeader no longer counts non-voters: %v", err)
		}
	case <-g.within(time.Minute).Done():
		t.Error("stock VerifyLeader did not answer")
	}
	g.network.isolate(leader.id, false, ids(rest)...)
}

// watchedContext tells when somebody begins to wait on it.
type watchedContext struct {
	context.Context
	waits func()
}

func (c watchedContext) Done() <-chan struct{} {
	c.waits()
	return c.Context.Done()
}

func TestReadsThatWaitShareOneRound(t *testing.T) {
	t.Parallel()
	var rounds atomic.Int64
	g := newGroup(t, 3, func(cfg *Config) {
		neverStepsDown(cfg)
		if cfg.NodeID == "node-1" {
			cfg.Observe.Round = func(time.Duration, error) { rounds.Add(1) }
		}
		if cfg.NodeID != "node-1" {
			cfg.Timing.Heartbeat, cfg.Timing.Election = time.Minute, time.Minute
		}
	})
	leader, rest := g.members[0], g.members[1:]
	_, err := leader.ReadIndex(g.within(time.Minute))
	must(t, err)
	for _, m := range rest {
		g.network.hold(m.id, leader.id, true)
	}
	before := rounds.Load()
	var reading sync.WaitGroup
	var waiting atomic.Int64
	read := func() {
		ctx := watchedContext{g.within(time.Minute), sync.OnceFunc(func() { waiting.Add(1) })}
		if _, err := leader.ReadIndex(ctx); err != nil {
			t.Error(err)
		}
	}
	reading.Go(read)
	eventually(t, "the first round is under way", func() bool {
		leader.rounds.mu.Lock()
		defer leader.rounds.mu.Unlock()
		return leader.rounds.running && leader.rounds.next == nil
	})
	for range 30 {
		reading.Go(read)
	}
	eventually(t, "the others wait", func() bool {
		leader.rounds.mu.Lock()
		defer leader.rounds.mu.Unlock()
		return leader.rounds.next != nil && waiting.Load() == 31
	})
	for _, m := range rest {
		g.network.hold(m.id, leader.id, false)
	}
	reading.Wait()
	if got := rounds.Load() - before; got < 2 || got > 5 {
		t.Errorf("31 reads took %d rounds", got)
	}
}

func TestAReadWithoutAMajorityEnds(t *testing.T) {
	t.Parallel()
	g := newGroup(t, 3, func(cfg *Config) {
		cfg.Timing.Heartbeat, cfg.Timing.Election, cfg.Timing.LeaderLease = 3*time.Second, 3*time.Second, 3*time.Second
	})
	leader := g.leader()
	for _, m := range g.followers(leader) {
		g.stop(m)
	}
	_, err := leader.ReadIndex(g.within(time.Minute))
	if !errors.Is(err, ErrNoMajority) && !errors.Is(err, ErrNotLeader) && !errors.Is(err, ErrNotReady) {
		t.Errorf("read index: %v", err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := leader.ReadIndex(ctx); err == nil {
		t.Error("a read index after the end of its context")
	}
}

package site

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/http/api"
	"coffer/http/api/egress"
)

var errUnshipped = errors.New("the offsite store has not received the newest writes yet, and with --offsite-wait no write is confirmed until it has; check the offsite store with coffer backup status")

// askTimeout is how long the leader keeps a follower's question open while the store makes no progress.
const askTimeout = time.Second

func (s *Site) waitsForStore() bool { return s.config.Plan.Wait && s.ships() }

// Acknowledger returns the proposer for writes that clients get a response to. Under --offsite-wait it holds each outcome
// back until the offsite store can restore it. Otherwise it is log itself.
func (s *Site) Acknowledger(log fsm.Proposer) fsm.Proposer {
	if !s.waitsForStore() {
		return log
	}
	return waitingProposer{Proposer: log, site: s}
}

// waitingProposer holds an outcome back until the store can restore it. A repeated request has the
// index of its first entry, so it waits as well.
type waitingProposer struct {
	fsm.Proposer
	site *Site
}

func (p waitingProposer) Propose(ctx context.Context, r fsm.Request) (fsm.Outcome, error) {
	if r.RunsTheCluster() {
		return p.Proposer.Propose(ctx, r)
	}
	if p.site.restorable.isStalled() {
		if p.site.isStopped() { // Its store stalls permanently, and a client must not try again.
			return fsm.Outcome{Index: p.site.config.Machine.Applied(), Rejection: fsm.ErrWriteFrozen}, nil
		}
		return fsm.Outcome{}, fmt.Errorf("%w: %w", api.ErrNotApplied, errUnshipped)
	}
	outcome, err := p.Proposer.Propose(ctx, r)
	// A refusal for frozen writes has changed nothing, so it need not wait. After a take-over it would wait forever.
	isFrozen := outcome.Rejection != nil && fsm.ErrWriteFrozen.Is(outcome.Rejection)
	if err != nil || isFrozen || p.site.restorable.cover(ctx, outcome.Index) {
		return outcome, err
	}
	return fsm.Outcome{}, fmt.Errorf("%w: %w", api.ErrOutcomeUnknown, errUnshipped)
}

// AdmitCall is asked by the gate before a call leaves. Whatever led to the call is applied by then.
func (s *Site) AdmitCall(ctx context.Context) error {
	if s.waitsForStore() && !s.isStopped() && !s.restorable.cover(ctx, s.config.Machine.Applied()) {
		return egress.ErrUnshipped
	}
	if s.IsSuperseded() {
		return egress.ErrSuperseded
	}
	if s.hasLostHistory() {
		return egress.ErrHistoryLost
	}
	return nil
}

// ShippedForPeers returns the function that answers a follower that asks how far the store is, or nil without a store.
func (s *Site) ShippedForPeers() func(context.Context, uint64) uint64 {
	if !s.ships() {
		return nil
	}
	return func(ctx context.Context, index uint64) uint64 {
		ctx, cancel := context.WithTimeout(ctx, askTimeout)
		defer cancel()
		return s.restorable.await(ctx, index)
	}
}

// Follow keeps asking the leader up to which entry the offsite store can restore, and notices when the store stalls. It raises
// offsite_behind if the leader ships nothing. Requests wait for what it learns, so its context must outlast the node's servers.
func (s *Site) Follow(ctx context.Context) {
	var watching sync.WaitGroup
	defer watching.Wait()
	if s.waitsForStore() {
		watching.Go(func() { s.noticeStalls(ctx) })
	}
	if !s.ships() || !s.config.HasPeers {
		return
	}
	var known uint64
	answered := time.Now()
	for ctx.Err() == nil {
		asking, cancel := context.WithTimeout(ctx, 3*askTimeout)
		shipped, err := s.config.AskShipped(asking, known+1)
		cancel()
		if !errors.Is(err, cluster.ErrNotShipping) {
			answered = time.Now()
		}
		if time.Since(answered) > s.config.Plan.Timing.Behind {
			// A node without a vote cannot raise it. Any other failure is tried again at the next turn.
			_ = s.raise(ctx, fsm.OffsiteBehind, "the leader "+s.config.RaftStatus().Leader+" was started without --offsite, so it copies nothing to the offsite store")
		}
		if err != nil {
			pauseFor(ctx, pollInterval/2)
			continue
		}
		known = max(known, shipped)
		s.restorable.advance(known)
	}
}

// noticeStalls lets a node refuse writes at once, even if no write of its own has met the stalled store.
// It relies on cover, which records a stall when its time runs out.
func (s *Site) noticeStalls(ctx context.Context) {
	for pauseFor(ctx, pollInterval) {
		if !s.restorable.isStalled() {
			s.restorable.cover(ctx, s.config.Machine.Applied())
		}
	}
}

// WhileCallsMayLeave runs work whenever this site is in service and its store does not stall, until the
// context ends. A stall ends the work as the end of a leadership does, so webhooks and mails use up no attempts.
func (s *Site) WhileCallsMayLeave(ctx context.Context, work func(context.Context)) {
	isHeld := func() bool { return s.isStopped() || s.restorable.isStalled() }
	if !s.ships() && !s.config.HasPeers && !isHeld() {
		work(ctx)
		return
	}
	for ; ctx.Err() == nil; pauseFor(ctx, pollInterval) {
		if isHeld() {
			continue
		}
		working, cancel := context.WithCancel(ctx)
		var watching sync.WaitGroup
		watching.Go(func() {
			defer cancel()
			for !isHeld() && pauseFor(working, pollInterval) {
			}
		})
		work(working)
		cancel()
		watching.Wait()
	}
}

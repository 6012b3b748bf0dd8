package node

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/http/api"
	"coffer/http/egress"
)

// offsiteTimeout is how long an answer or a call waits for the store under --offsite-wait.
const offsiteTimeout = 5 * time.Second

var errUnshipped = errors.New("the offsite store does not have the newest writes, and --offsite-wait is set")

// restorable is how far the offsite store can restore, as far as this node knows. The leader hears
// that from its shipper, and a follower from the leader. The zero value knows of nothing.
type restorable struct {
	mu      sync.Mutex
	index   uint64
	overdue uint64        // an entry that has waited too long; writes are refused until it is restorable
	changed chan struct{} // closed when index rises; nil while nobody waits
}

func (r *restorable) advance(index uint64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if index <= r.index {
		return
	}
	r.index = index
	if r.changed != nil {
		close(r.changed)
		r.changed = nil
	}
}

// await returns how far the store can restore, once that includes an index or the context has ended.
func (r *restorable) await(ctx context.Context, index uint64) uint64 {
	for {
		r.mu.Lock()
		reached := r.index
		if reached < index && r.changed == nil {
			r.changed = make(chan struct{})
		}
		changed := r.changed
		r.mu.Unlock()
		if reached >= index || ctx.Err() != nil {
			return reached
		}
		select {
		case <-changed:
		case <-ctx.Done():
		}
	}
}

// cover reports whether an entry becomes restorable in time. If the time runs out, the store counts as stalled.
func (r *restorable) cover(ctx context.Context, index uint64) bool {
	waiting, cancel := context.WithTimeout(ctx, offsiteTimeout)
	defer cancel()
	if r.await(waiting, index) >= index {
		return true
	}
	if ctx.Err() == nil {
		r.mu.Lock()
		r.overdue = max(r.overdue, index)
		r.mu.Unlock()
	}
	return false
}

func (r *restorable) isStalled() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.overdue > r.index
}

func (n *Node) waitsForStore() bool { return n.config.Offsite.Wait && n.ships() }

// acknowledger returns the proposer of everything that is answered to the outside.
func (n *Node) acknowledger() fsm.Proposer {
	if !n.waitsForStore() {
		return n
	}
	return waitingProposer{n}
}

// waitingProposer holds an outcome back until the store can restore it. A repeated request has the
// index of its first entry, so it waits as well.
type waitingProposer struct{ *Node }

func (p waitingProposer) Propose(ctx context.Context, r fsm.Request) (fsm.Outcome, error) {
	if r.RunsTheCluster() {
		return p.Node.Propose(ctx, r)
	}
	if p.site.restorable.isStalled() {
		if p.isSuperseded() { // Its store stalls for good, and a client must not try again.
			return fsm.Outcome{Index: p.machine.Applied(), Rejection: fsm.ErrWriteFrozen}, nil
		}
		return fsm.Outcome{}, fmt.Errorf("%w: %w", api.ErrNotApplied, errUnshipped)
	}
	outcome, err := p.Node.Propose(ctx, r)
	// That refusal promises nothing, and after a take-over it is never shipped.
	isFrozen := outcome.Rejection != nil && fsm.ErrWriteFrozen.Is(outcome.Rejection)
	if err != nil || isFrozen || p.site.restorable.cover(ctx, outcome.Index) {
		return outcome, err
	}
	return fsm.Outcome{}, fmt.Errorf("%w: %w", api.ErrOutcomeUnknown, errUnshipped)
}

// admitCall is asked by the gate before a call leaves. Whatever led to the call is applied by then.
func (n *Node) admitCall(ctx context.Context) error {
	if n.waitsForStore() && !n.isSuperseded() && !n.site.restorable.cover(ctx, n.machine.Applied()) {
		return egress.ErrUnshipped
	}
	if n.isSuperseded() {
		return egress.ErrSuperseded
	}
	return nil
}

// shippedForPeers returns what answers a follower that asks how far the store is, or nil without a store.
func (n *Node) shippedForPeers() func(context.Context, uint64) uint64 {
	if !n.ships() {
		return nil
	}
	return func(ctx context.Context, index uint64) uint64 {
		ctx, cancel := context.WithTimeout(ctx, probeInterval)
		defer cancel()
		return n.site.restorable.await(ctx, index)
	}
}

// followShipping learns how far the store is, until the node's servers have stopped.
func (n *Node) followShipping(ctx context.Context) {
	var watching sync.WaitGroup
	defer watching.Wait()
	if n.waitsForStore() {
		watching.Go(func() { n.noticeStalls(ctx) })
	}
	if !n.ships() || n.port == nil {
		return
	}
	var known uint64
	answered := time.Now()
	for ctx.Err() == nil {
		asking, cancel := context.WithTimeout(ctx, 3*probeInterval)
		shipped, err := n.cluster.AskShipped(asking, known+1)
		cancel()
		if !errors.Is(err, cluster.ErrNotShipping) {
			answered = time.Now()
		}
		if time.Since(answered) > n.offsiteTiming().Behind && n.votes() && n.machine.Version() >= fsm.OffsiteVersion {
			// A failure is tried again at the next turn.
			_ = n.raiseSiteAlarm(ctx, fsm.OffsiteBehind, "the leader "+n.cluster.Status().Leader+" was started without --offsite, and ships nothing")
		}
		if err != nil {
			pauseFor(ctx, probeInterval/20)
			continue
		}
		known = max(known, shipped)
		n.site.restorable.advance(known)
	}
}

// noticeStalls lets a node refuse writes at once, even if no write of its own has met the stalled store.
func (n *Node) noticeStalls(ctx context.Context) {
	for pauseFor(ctx, probeInterval/10) {
		if !n.site.restorable.isStalled() {
			n.site.restorable.cover(ctx, n.machine.Applied())
		}
	}
}

// whileCallsMayLeave runs work whenever this site is in service and its store does not stall, until the
// context ends. A stall ends the work as the end of a leadership does, so webhooks and mails keep their attempts.
func (n *Node) whileCallsMayLeave(ctx context.Context, work func(context.Context)) {
	isHeld := func() bool { return n.isSuperseded() || n.site.restorable.isStalled() }
	if !n.ships() && !isHeld() {
		work(ctx)
		return
	}
	for ; ctx.Err() == nil; pauseFor(ctx, probeInterval/10) {
		if isHeld() {
			continue
		}
		working, cancel := context.WithCancel(ctx)
		var watching sync.WaitGroup
		watching.Go(func() {
			defer cancel()
			for !isHeld() && pauseFor(working, probeInterval/10) {
			}
		})
		work(working)
		cancel()
		watching.Wait()
	}
}

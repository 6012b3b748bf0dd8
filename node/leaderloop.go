package node

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"coffer/fsm"
	"coffer/node/task"
)

// leaderLoop is what this node does while it leads: submit the settings of its
// environment unless it has done so since its start, found a new cluster, then run the leader tasks.
// Customers write once there is a cluster, so no request meets the settings of another mode.
func (n *Node) leaderLoop(ctx context.Context) {
	n.leading.Lock()
	defer n.leading.Unlock()
	if ctx.Err() != nil {
		return // The store may be closed already.
	}
	endInheritedAlarms := func(ctx context.Context) error { return n.site.EndInheritedAlarms(ctx, n.beginEpoch) }
	endLostHistory := func(ctx context.Context) error { return n.history.EndEarlier(ctx, n.beginEpoch) }
	prepareEpoch := func(ctx context.Context) error { return prepareEpoch(ctx, n) }
	steps := []func(context.Context) error{
		n.exclusion.StopIfLeftBehind, prepareEpoch, endInheritedAlarms, endLostHistory, n.members.BeginLedger, n.keys.BeginDataKey, n.applyFirstSettings, n.applyEnvironment, n.foundCluster, n.beginEpoch,
		n.members.PlanMembers, n.members.AdmitSelf, n.members.FinalizeAlone, n.keys.BeginOrigin,
	}
	for _, step := range steps {
		if !n.retryStep(ctx, "leadership cannot begin yet", step) {
			return
		}
	}
	shipping := n.site.BeginShipping(ctx)
	defer func() { <-shipping }()
	n.prepared.Store(true)
	defer n.prepared.Store(false)
	var watching sync.WaitGroup
	defer watching.Wait()
	watching.Go(func() { n.runTasks(ctx, true) })
	if !n.barrier.Await(ctx) || !n.retryStep(ctx, "the configured settings cannot be applied yet", n.applyEnvironment) {
		return
	}
	n.site.WhileCallsMayLeave(ctx, func(ctx context.Context) { n.runTasks(ctx, false) })
}

// watchingTasks name the leader's work that goes on after a take-over, while the offsite store stalls, and on data that
// is not served.
var watchingTasks = []string{"alerts", "members", "finalize"}

// runTasks runs the watching tasks, or all others, until the context ends.
func (n *Node) runTasks(ctx context.Context, watching bool) {
	tasks := slices.DeleteFunc(n.tasks(), func(t task.Task) bool { return slices.Contains(watchingTasks, t.Name) != watching })
	task.Run(ctx, tasks, lead{n}, task.Observer{
		Logger: n.logger, Alert: n.alert, Failed: func(name string) { n.metrics.taskFailures.WithLabelValues(name).Inc() },
	})
}

// retryStep repeats a step until it succeeds or the leadership ends: a new leader
// meets every client that was waiting, and may be busy.
func (n *Node) retryStep(ctx context.Context, complaint string, step func(context.Context) error) bool {
	for wait := 50 * time.Millisecond; ; wait = min(2*wait, 2*time.Second) {
		err := step(ctx)
		if err == nil {
			return true
		}
		if ctx.Err() != nil {
			return false
		}
		n.logger.Error(complaint, "err", err)
		select {
		case <-time.After(wait):
		case <-ctx.Done():
			return false
		}
	}
}

// foundCluster names the ledger of a new cluster.
func (n *Node) foundCluster(ctx context.Context) error {
	id := n.dir.Identity
	_, err := fsm.Found.Submit(n.self(ctx), n, fsm.FoundCluster{ID: id.ClusterID, LedgerID: id.LedgerID, SaltID: n.salt.ID()})
	if errors.Is(err, fsm.ErrFounded) {
		return nil
	}
	return err
}

// lead gives tasks the log and views of this node.
type lead struct{ *Node }

// Caller is the node as a task's caller.
func (l lead) Caller(ctx context.Context) fsm.Caller { return l.self(ctx) }

// Watch signals new entries.
func (l lead) Watch() (<-chan struct{}, func()) { return l.machine.Watch() }

// Digest is the newest digest of this node, unless a voter contradicts it. A wrong one in the log would stop every replay.
func (l lead) Digest() (uint64, [32]byte, bool) {
	index, digest, ok := l.machine.Digest()
	return index, digest, ok && l.judge.Check(context.Background()) == nil
}

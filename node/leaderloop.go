package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"coffer/fsm"
	"coffer/fsm/settings"
	coffer "coffer/http"
	"coffer/node/task"
	"coffer/store"
)

// leaderLoop is what this node does while it leads: submit the settings of its
// environment, found a new cluster, then run the leader tasks. Customers write once
// there is a cluster, so no request meets the settings of another mode.
func (n *Node) leaderLoop(ctx context.Context) {
	environment := &environment{node: n}
	for _, step := range []func(context.Context) error{n.beginLedger, n.beginDataKey, environment.apply, n.foundCluster, n.beginEpoch, n.admitSelf, n.finalizeAlone} {
		if !n.retryStep(ctx, step) {
			return
		}
	}
	n.prepared.Store(true)
	defer n.prepared.Store(false)
	task.Run(ctx, append(n.tasks(), environment.task()), lead{n}, task.Observer{
		Logger: n.logger, Alert: n.alert, Failed: func(name string) { n.metrics.taskFailures.WithLabelValues(name).Inc() },
	})
}

// retryStep repeats a step until it succeeds or the leadership ends: a new leader
// meets every client that was waiting, and may be busy.
func (n *Node) retryStep(ctx context.Context, step func(context.Context) error) bool {
	for wait := 50 * time.Millisecond; ; wait = min(2*wait, 2*time.Second) {
		err := step(ctx)
		if err == nil {
			return true
		}
		if ctx.Err() != nil {
			return false
		}
		n.logger.Error("leadership cannot begin yet", "err", err)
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

// applyEnvironment submits the environment's values for settings that differ, of those
// that the versions after one and up to another have added.
func (n *Node) applyEnvironment(ctx context.Context, after, upTo uint32) error {
	var changes []settings.Change
	err := n.Read(ctx, fsm.Linearizable, func(v *store.View) (err error) {
		changes, err = n.environmentChanges(ctx, v)
		return err
	})
	changes = slices.DeleteFunc(changes, func(c settings.Change) bool { return c.Since() <= after || c.Since() > upTo })
	if err != nil || len(changes) == 0 {
		return err
	}
	for i, c := range changes {
		if changes[i], err = coffer.Hide(ctx, n.personal, c); err != nil {
			return err
		}
	}
	updated, err := settings.UpdateSettings.Submit(n.self(ctx), n, settings.Update{By: "environment of " + n.dir.Identity.NodeID, Changes: changes})
	if err != nil {
		return fmt.Errorf("apply the environment's settings: %w", err)
	}
	if updated.Count > 0 {
		n.logger.Info("settings changed to the environment's", "count", updated.Count, "names", names(changes))
	}
	if len(updated.Kept) > 0 {
		n.logger.Warn("settings stay against the environment: change them by coffer settings set, two operators have to agree; a closing fixes COFFER_TIMEZONE for good", "names", updated.Kept)
	}
	return nil
}

// environmentChanges lists the settings that the environment wants otherwise, in
// clear and in the order of their declaration. Defaults depend on the mode, which may be one of
// them: what nobody has set is compared with the default of the new mode.
func (n *Node) environmentChanges(ctx context.Context, v *store.View) (changes []settings.Change, err error) {
	for _, s := range settings.All() {
		text, given := n.config.Environment[s.Name]
		current := s.DefaultIn(v, n.config.Mode)
		if s.IsSet(v) {
			current = s.Text(v)
		}
		text, _ = coffer.Canonical(s, text) // validate has refused what has no such form
		hashed, err := coffer.Hashed(ctx, n.personal, s, text)
		if err != nil {
			return nil, err
		}
		if given && (current != hashed || !s.IsSet(v) && s.DefaultWillChange(v)) {
			changes = append(changes, settings.Change{Name: s.Name, Text: text})
		}
	}
	return changes, nil
}

func names(changes []settings.Change) []string {
	list := make([]string, len(changes))
	for i, c := range changes {
		list[i] = c.Name
	}
	slices.Sort(list)
	return list
}

// lead gives tasks the log and views of this node.
type lead struct{ *Node }

// Caller is the node as a task's caller.
func (l lead) Caller(ctx context.Context) fsm.Caller { return l.self(ctx) }

// Watch signals new entries.
func (l lead) Watch() (<-chan struct{}, func()) { return l.machine.Watch() }

// Digest is the newest digest of this node.
func (l lead) Digest() (uint64, [32]byte, bool) { return l.machine.Digest() }

package node

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/snapshot"
	"coffer/store"
)

// beginEpoch makes the permanent record of a restore or a recovery, once. Nodes
// that belong to the cluster no more are removed before: none of them may come
// back under its id, and an upgrade must not wait for them.
func (n *Node) beginEpoch(ctx context.Context) error {
	var epoch uint32
	var recorded bool
	var controlled bool
	var gone []string
	present := map[string]bool{}
	for _, m := range n.cluster.Membership().Members {
		present[m.ID] = true
	}
	err := n.Read(ctx, fsm.Linearizable, func(v *store.View) error {
		epoch, controlled = v.Applied().Epoch, settings.DualControl.Of(v)
		for _, e := range fsm.Epochs(v) {
			recorded = recorded || e.Epoch == epoch
		}
		for _, m := range fsm.Members(v) {
			if m.Removed == 0 && !present[m.ID] {
				gone = append(gone, m.ID)
			}
		}
		return nil
	})
	if err != nil || recorded || epoch <= snapshot.FirstEpoch {
		return err
	}
	for _, id := range gone {
		if _, err := fsm.RemoveMember.Submit(n.self(ctx), n, fsm.Removal{Node: id}); err != nil {
			return fmt.Errorf("remove node %s: %w", id, err)
		}
	}
	reason, complete := "restored", false
	if note := n.dir.Identity.Epoch; note != nil && note.Number == epoch {
		reason, complete = note.Reason, note.Complete
	}
	if controlled { // one person was enough for this
		if err := n.raiser.Raise(ctx, fsm.ActsAlone, fmt.Sprintf("epoch-%d", epoch), reason); err != nil {
			return err
		}
	}
	_, err = fsm.BeginEpoch.Submit(n.self(ctx), n, fsm.EpochReason{Epoch: epoch, Reason: reason, Node: n.dir.Identity.NodeID, Complete: complete})
	if err != nil && !errors.Is(err, fsm.ErrEpochExists) {
		return fmt.Errorf("record epoch %d: %w", epoch, err)
	}
	n.logger.Warn("a new epoch has begun", "epoch", epoch, "reason", reason, "removed", gone)
	return nil
}

// isEpochRecorded reports whether beginEpoch has nothing left to do. The writes of customers and operators wait for that,
// so that none comes before the precautions and the events of a restore.
func (n *Node) isEpochRecorded() bool {
	if n.epochKnown.Load() {
		return true
	}
	v := n.db.Latest()
	defer v.Close()
	epoch := v.Applied().Epoch
	recorded := epoch <= snapshot.FirstEpoch || slices.ContainsFunc(fsm.Epochs(v), func(e fsm.EpochBegun) bool { return e.Epoch == epoch })
	n.epochKnown.Store(recorded && n.isFounded()) // A node that joins has no state yet.
	return recorded
}

package node

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/http/admin"
	"coffer/node/datadir"
	"coffer/snapshot"
	"coffer/store"
)

// unrecordedEpoch returns how the present epoch began, if a restore, a recovery or a move began it and the state has no
// record of that yet. An epoch without a note counts as a restore.
func unrecordedEpoch(ctx context.Context, n *Node) (note datadir.EpochNote, isDue bool, err error) {
	err = n.Read(ctx, fsm.Linearizable, func(v *store.View) error {
		note = datadir.EpochNote{Number: v.Applied().Epoch, Reason: "restored"}
		isDue = !n.isEpochRecorded()
		return nil
	})
	if own := n.dir.Identity.Epoch; own != nil && own.Number == note.Number {
		note = *own
	}
	return note, isDue, err
}

// prepareEpoch does what must come before beginEpoch. It removes the nodes that belong to the cluster no more: none of them
// may come back under its id, and an upgrade must not wait for them. It then finalizes the upgrade, because only the
// newest version takes every precaution when an epoch begins. After a crash, the next start goes on with what is left, and
// accepts no write until then.
//
// A complete move has lost nothing and needs no precaution, so its operator finalizes as in any other cluster.
func prepareEpoch(ctx context.Context, n *Node) error {
	note, isDue, err := unrecordedEpoch(ctx, n)
	if err != nil || !isDue {
		return err
	}
	if err := n.members.RemoveFormer(ctx); err != nil || note.Complete {
		return err
	}
	return n.members.FinalizeRestored(ctx, func(v *store.View) error { return logUpgradePlan(n, v) })
}

// logUpgradePlan tells the operator what finalizing changes. A restore cannot refuse, as coffer cluster finalize-upgrade does.
func logUpgradePlan(n *Node, v *store.View) error {
	if missing := n.keys.MissingDataKey(v); missing != "" {
		return errors.New(missing)
	}
	plan := admin.PlanUpgrade(v, n.personal)
	n.logger.Warn("the restored data is upgraded now, so that it gets every precaution. Its own release cannot start on it any more", "from", plan.InForce, "to", plan.Newest)
	for _, check := range plan.Checks {
		n.logger.Info("the upgrade switches a safety check on", "check", check.Text)
	}
	for _, notice := range slices.Concat(plan.Obstacles, plan.Attention) {
		n.logger.Warn("the upgrade needs attention: "+notice.Text, "name", notice.Name)
	}
	return nil
}

// beginEpoch makes the permanent record of a restore, a recovery or a move, once. The state machine takes its precautions
// in the same command, so prepareEpoch must have run.
func (n *Node) beginEpoch(ctx context.Context) error {
	note, isDue, err := unrecordedEpoch(ctx, n)
	if err != nil || !isDue {
		return err
	}
	v := n.db.Latest()
	controlled := settings.DualControl.Of(v)
	v.Close()
	if controlled { // one person was enough for this
		if err := n.raiser.Raise(ctx, fsm.ActsAlone, fmt.Sprintf("epoch-%d", note.Number), note.Reason); err != nil {
			return err
		}
	}
	_, err = fsm.BeginEpoch.Submit(n.self(ctx), n, fsm.EpochReason{Epoch: note.Number, Reason: note.Reason, Node: n.dir.Identity.NodeID, Complete: note.Complete})
	if err != nil && !errors.Is(err, fsm.ErrEpochExists) {
		return fmt.Errorf("record epoch %d: %w", note.Number, err)
	}
	n.logger.Warn("a new epoch has begun", "epoch", note.Number, "reason", note.Reason)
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

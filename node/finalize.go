package node

import (
	"context"
	"errors"
	"fmt"
	"time"

	"coffer/fsm"
	"coffer/http/admin"
	"coffer/node/task"
	"coffer/store"
)

// announceTimeout is how long finalizing waits for the leader to record what members run.
const announceTimeout = recordInterval + 2*probeInterval

// Finalize puts a version in force for good. Every member must answer now, with a program
// that can run it. The log alone is not enough: it may not know yet that a member has gone
// back to the release before, and that member would stop at the next entry.
func (n *Node) Finalize(asker fsm.Caller, version uint32) error {
	by := requesterOf(asker)
	if err := n.catchUp(by, fsm.Linearizable); err != nil {
		return err
	}
	if version > n.machine.Version() {
		if err := n.awaitAllCanRun(by, version); err != nil {
			n.report(by, "finalize-upgrade", nil, err)
			return err
		}
	}
	_, err := fsm.FinalizeUpgrade.Submit(caller(by), n, fsm.Upgrade{Version: version})
	if refusal, ok := fsm.AsRejection(err); ok && errors.Is(err, fsm.ErrMemberTooOld) {
		member, _ := refusal.Detail("node")
		err = refusal.With(fsm.Text("reason", fmt.Sprintf("Node %s has not told the leader that it can. Start it on the new release, or remove it.", member.Text)))
	}
	n.report(by, "finalize-upgrade", nil, err)
	return err
}

// awaitAllCanRun refuses at once unless all members can run a version. It then waits a
// little until the log says so too, and asks them once more.
func (n *Node) awaitAllCanRun(ctx context.Context, version uint32) error {
	for until := time.Now().Add(announceTimeout); ; {
		if err := n.checkAllCanRun(ctx, version); err != nil {
			return err
		}
		v := n.db.Latest()
		_, unrecorded := fsm.TooOld(v, version)
		v.Close()
		if !unrecorded || time.Now().After(until) {
			return nil // the log has the last word
		}
		select {
		case <-time.After(probeInterval / 10):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// checkAllCanRun asks every member, voter or not, which versions its program can run.
func (n *Node) checkAllCanRun(ctx context.Context, version uint32) error {
	if version > fsm.NewestVersion {
		return tooOld(n.dir.Identity.NodeID, n.config.Version, fsm.NewestVersion)
	}
	if n.port == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, peersLimit)
	defer cancel()
	for _, p := range n.cluster.Peers(ctx) {
		switch {
		case p.Status == nil:
			return fsm.ErrMemberTooOld.With(fsm.Text("node", p.ID),
				fsm.Text("reason", fmt.Sprintf("Node %s does not answer, so its release is unknown. Start it, or remove it.", p.ID)))
		case p.Status.MachineMax < uint64(version):
			return tooOld(p.ID, p.Status.Version, uint32(p.Status.MachineMax))
		}
	}
	return nil
}

func tooOld(nodeID, release string, newest uint32) *fsm.Rejection {
	return fsm.ErrMemberTooOld.With(fsm.Text("node", nodeID), fsm.Number("newest", int64(newest)), fsm.Text("reason", admin.RunsRelease(nodeID, release, newest)))
}

// finalizeAlone finalizes for a developer's only node before it is ready.
func (n *Node) finalizeAlone(ctx context.Context) error {
	if !n.config.Finalize || n.port != nil {
		return nil
	}
	return n.finalizeIfAllCan(ctx)
}

// finalizeWhenAllCan finalizes for a developer's cluster once its last node is upgraded.
func (n *Node) finalizeWhenAllCan() task.Task {
	interval := &task.Interval{Length: probeInterval}
	return task.Task{
		Name: "finalize",
		Next: func(r store.Reader, now store.Time) (store.Time, bool) {
			due, _ := interval.Next(r, now)
			return due, store.VersionOf(r) < fsm.NewestVersion
		},
		Pass: func(ctx context.Context, _ task.Lead) error {
			interval.Begin()
			return n.finalizeIfAllCan(ctx)
		},
	}
}

// finalizeIfAllCan leaves no refusal in the audit log while a member is still too old.
func (n *Node) finalizeIfAllCan(ctx context.Context) error {
	v := n.db.Latest()
	_, waits := fsm.TooOld(v, fsm.NewestVersion)
	v.Close()
	if waits || n.machine.Version() == fsm.NewestVersion || n.checkAllCanRun(ctx, fsm.NewestVersion) != nil {
		return nil
	}
	developer := fsm.Actor{Kind: fsm.Operator, ID: "dev"}
	return n.Finalize(caller{ctx, fsm.Origin{Actor: developer, RequestID: fsm.NewRequestID()}}, fsm.NewestVersion)
}

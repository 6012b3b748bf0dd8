package membership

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

// Finalize puts a version in force permanently. Every member must answer now, with a program
// that can run it. The log alone is not enough: it may not know yet that a member has gone
// back to the release before, and that member would stop at the next entry.
func (m *Manager) Finalize(asker fsm.Caller, version uint32) error {
	by := requesterOf(asker)
	if err := m.catchUp(by); err != nil {
		return err
	}
	if version > m.version() {
		if err := m.awaitAllCanRun(by, version); err != nil {
			m.report(by, "finalize-upgrade", nil, err)
			return err
		}
	}
	_, err := fsm.FinalizeUpgrade.Submit(by, m.Proposer, fsm.Upgrade{Version: version})
	if refusal, ok := fsm.AsRejection(err); ok && errors.Is(err, fsm.ErrMemberTooOld) {
		member, _ := refusal.Detail("node")
		err = refusal.With(fsm.Text("reason", fmt.Sprintf("Node %s has not reported to the leader that it supports the new version. Start the node on the new release, or remove it from the cluster.", member.Text)))
	}
	m.report(by, "finalize-upgrade", nil, err)
	return err
}

// awaitAllCanRun refuses at once unless all members can run a version. It then waits a
// little until the log says so too, and asks them once more.
func (m *Manager) awaitAllCanRun(ctx context.Context, version uint32) error {
	for until := time.Now().Add(announceTimeout); ; {
		if err := m.checkAllCanRun(ctx, version); err != nil {
			return err
		}
		v := m.Latest()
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
func (m *Manager) checkAllCanRun(ctx context.Context, version uint32) error {
	if version > fsm.NewestVersion {
		return tooOld(m.Dir.Identity.NodeID, m.Program, fsm.NewestVersion)
	}
	if m.Address == "" {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, PeersLimit)
	defer cancel()
	for _, p := range m.Cluster.Peers(ctx) {
		switch {
		case p.Status == nil:
			return fsm.ErrMemberTooOld.With(fsm.Text("node", p.ID),
				fsm.Text("reason", fmt.Sprintf("Node %s does not respond, so its release is unknown. Start the node, or remove it from the cluster.", p.ID)))
		case p.Status.MachineMax < uint64(version):
			return tooOld(p.ID, p.Status.Version, uint32(p.Status.MachineMax))
		}
	}
	return nil
}

func tooOld(nodeID, release string, newest uint32) *fsm.Rejection {
	return fsm.ErrMemberTooOld.With(fsm.Text("node", nodeID), fsm.Number("newest", int64(newest)), fsm.Text("reason", admin.RunsRelease(nodeID, release, newest)))
}

// FinalizeAlone finalizes for a developer's only node before it is ready.
func (m *Manager) FinalizeAlone(ctx context.Context) error {
	if !m.Finalizes || m.Address != "" {
		return nil
	}
	return m.finalizeIfAllCan(ctx)
}

// FinalizeWhenAllCan finalizes for a developer's cluster once its last node is upgraded.
func (m *Manager) FinalizeWhenAllCan() task.Task {
	interval := &task.Interval{Length: probeInterval}
	return task.Task{
		Name: "finalize",
		Next: func(r store.Reader, now store.Time) (store.Time, bool) {
			due, _ := interval.Next(r, now)
			return due, store.VersionOf(r) < fsm.NewestVersion
		},
		Pass: func(ctx context.Context, _ task.Lead) error {
			interval.Begin()
			return m.finalizeIfAllCan(ctx)
		},
	}
}

// finalizeIfAllCan leaves no refusal in the audit log while a member is still too old.
func (m *Manager) finalizeIfAllCan(ctx context.Context) error {
	v := m.Latest()
	_, waits := fsm.TooOld(v, fsm.NewestVersion)
	v.Close()
	if waits || m.version() == fsm.NewestVersion || m.checkAllCanRun(ctx, fsm.NewestVersion) != nil {
		return nil
	}
	developer := fsm.Actor{Kind: fsm.Operator, ID: "dev"}
	return m.Finalize(fsm.NewCaller(ctx, fsm.Origin{Actor: developer}), fsm.NewestVersion)
}

// BeginLedger lets a ledger that is not founded yet begin at the newest version, so that a
// new installation has no upgrade to finalize.
func (m *Manager) BeginLedger(ctx context.Context) error {
	var hasBegun bool
	err := m.Reader.Read(ctx, fsm.Linearizable, func(v *store.View) error {
		_, founded := fsm.ClusterOf(v)
		hasBegun = founded || store.VersionOf(v) == fsm.NewestVersion
		return nil
	})
	if err != nil || hasBegun {
		return err
	}
	_, err = fsm.BeginLedger.Submit(fsm.AsNode(ctx, m.Dir.Identity.NodeID), m.Proposer, fsm.Beginning{Version: fsm.NewestVersion})
	if errors.Is(err, fsm.ErrFounded) {
		return nil
	}
	return err
}

// LogUpgrade reminds the operator of an upgrade that is not finalized.
func (m *Manager) LogUpgrade() {
	if version := m.version(); version < fsm.NewestVersion && !m.Finalizes {
		m.Logger.Warn("the upgrade is not finalized: new features and safety checks are off, and the release before can still be started. "+
			"When every node runs this release, run coffer cluster finalize-upgrade", "inForce", version, "newest", fsm.NewestVersion)
	}
}

package node

import (
	"context"
	"errors"

	"coffer/fsm"
	"coffer/node/task"
	"coffer/store"
)

// beginLedger lets a ledger that is not founded yet begin at the newest version, so that a
// new installation has no upgrade to finalize.
func (n *Node) beginLedger(ctx context.Context) error {
	if err := n.catchUp(ctx, fsm.Linearizable); err != nil || n.isFounded() || n.machine.Version() == fsm.NewestVersion {
		return err
	}
	_, err := fsm.BeginLedger.Submit(n.self(ctx), n, fsm.Beginning{Version: fsm.NewestVersion})
	if errors.Is(err, fsm.ErrFounded) {
		return nil
	}
	return err
}

// premature returns why a request must not be logged before an upgrade is finalized. It
// refuses only after catching up, since another node may just have finalized.
func (n *Node) premature(ctx context.Context, r *fsm.Request) (*fsm.Rejection, error) {
	if n.machine.Premature(r, n.machine.Version()) == nil {
		return nil, nil
	}
	if err := n.catchUp(ctx, fsm.Linearizable); err != nil {
		return nil, err
	}
	return n.machine.Premature(r, n.machine.Version()), nil
}

// environment applies the settings that a leader's variables ask for, each once in a
// leadership: at its beginning, or when the version that adds the setting is put in force.
type environment struct {
	node    *Node
	applied uint32 // version up to which it has done so
}

func (e *environment) apply(ctx context.Context) error {
	version := e.node.machine.Version()
	if err := e.node.applyEnvironment(ctx, e.applied, version); err != nil {
		return err
	}
	e.applied = version
	return nil
}

func (e *environment) task() task.Task {
	return task.Task{
		Name: "environment",
		Next: func(r store.Reader, now store.Time) (store.Time, bool) { return now, store.VersionOf(r) > e.applied },
		Pass: func(ctx context.Context, _ task.Lead) error { return e.apply(ctx) },
	}
}

// logUpgrade reminds the operator of an upgrade that is not finalized.
func (n *Node) logUpgrade() {
	if version := n.machine.Version(); version < fsm.NewestVersion && !n.config.Finalize {
		n.logger.Warn("the upgrade is not finalized: new features are off, and the release before can still be started. "+
			"When every node runs this release, run coffer cluster finalize-upgrade", "inForce", version, "newest", fsm.NewestVersion)
	}
}

// filling names the new indexes that still lack older rows.
func (n *Node) filling() []string {
	v := n.db.Latest()
	defer v.Close()
	return store.Filling(v)
}

package node

import (
	"context"
	"errors"

	"coffer/fsm"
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

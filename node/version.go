package node

import (
	"context"

	"coffer/fsm"
	"coffer/store"
)

// premature returns a rejection if the request needs a version that is not in force yet, and so must not enter the log
// before the upgrade is finalized. Before it rejects a request it catches up with the leader, because another node may just
// have finalized the upgrade.
func (n *Node) premature(ctx context.Context, r *fsm.Request) (*fsm.Rejection, error) {
	if n.machine.Premature(r, n.machine.Version()) == nil {
		return nil, nil
	}
	if err := n.catchUp(ctx, fsm.Linearizable); err != nil {
		return nil, err
	}
	return n.machine.Premature(r, n.machine.Version()), nil
}

// filling names the new indexes that still lack older rows.
func (n *Node) filling() []string {
	v := n.db.Latest()
	defer v.Close()
	return store.Filling(v)
}

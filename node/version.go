package node

import (
	"context"

	"coffer/fsm"
	"coffer/store"
)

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

// filling names the new indexes that still lack older rows.
func (n *Node) filling() []string {
	v := n.db.Latest()
	defer v.Close()
	return store.Filling(v)
}

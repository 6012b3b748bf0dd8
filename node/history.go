package node

import (
	"context"
	"errors"

	"coffer/cluster"
	"coffer/node/history"
	"coffer/store"
)

// checkReceived keeps a leader's state from overwriting entries that the leader lacks.
func (n *Node) checkReceived(db *store.DB) error {
	own, received := n.db.Latest(), db.Latest()
	err := history.CheckReceived(own, received)
	own.Close()
	received.Close()
	if errors.Is(err, cluster.ErrForked) && n.hasOpened(context.Background()) {
		return n.cluster.RefuseLeader()
	}
	return err
}

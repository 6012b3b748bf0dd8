package node

import (
	"context"
	"errors"

	"coffer/cluster"
	"coffer/node/history"
	"coffer/store"
)

// checkReceived checks a state received from the leader before it is installed. It returns an error if installing it would
// overwrite committed entries that the leader lacks. If the two histories have forked, the node also starts rejecting that
// leader.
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

package node

import (
	"context"
	"encoding/json"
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

// chainPage answers the recovery of another node, which lists what each of the two would lose.
func (n *Node) chainPage(height uint64) ([]byte, error) {
	page, err := history.ChainOf(n.db)(height)
	if err != nil {
		return nil, err
	}
	return json.Marshal(page)
}

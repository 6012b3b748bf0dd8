package node

import (
	"context"
	"time"

	"coffer/fsm/screening"
	"coffer/store"
)

// checkTimeout is how long a request waits for the leader to screen what it has brought.
const checkTimeout = 5 * time.Second

// awaitChecks waits until nothing is due that an entry of the log, or an earlier one, has left for screening. If that
// takes too long the request is answered all the same: it has happened, and its money stands still until the check.
func (n *Node) awaitChecks(ctx context.Context, index uint64) {
	ctx, cancel := context.WithTimeout(ctx, checkTimeout)
	defer cancel()
	changed, stop := n.machine.Watch()
	defer stop()
	for !n.isCheckedThrough(index) {
		select {
		case <-changed:
		case <-ctx.Done():
			return
		case <-n.stopping:
			return
		}
	}
}

func (n *Node) isCheckedThrough(index uint64) bool {
	v := n.db.Latest()
	defer v.Close()
	oldest, _ := store.Collect(screening.Due(v), 1)
	return v.Index() >= index && (len(oldest) == 0 || oldest[0].Due > index)
}

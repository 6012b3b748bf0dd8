package node

import (
	"context"
	"time"

	"coffer/fsm/screening"
	"coffer/store"
)

// checkTimeout is how long a request waits for the leader to screen the subjects that the request has added.
const checkTimeout = 5 * time.Second

// awaitChecks waits until all screening checks caused by the log entries up to index are done, for at most checkTimeout.
// After a timeout the request still gets its normal response: its command has been applied, and the money cannot move until
// the check is done.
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

package node

import (
	"context"
	"time"

	"coffer/fsm"
	"coffer/store"
)

// The index of customers' names checks for changes every namesInterval. While it is catching up, it pauses for namesPause
// after each step, to leave processor time for payments.
const (
	namesInterval = time.Second
	namesPause    = 5 * time.Millisecond
)

// followNames builds the index of customers' names and keeps it current, until the node stops.
func (n *Node) followNames() {
	ctx, cancel := n.untilStopping(context.Background())
	defer cancel()
	warned := false
	n.every(namesInterval, func() {
		err := n.readNames(ctx)
		failed := err != nil && ctx.Err() == nil
		if failed && !warned {
			n.logger.Warn("the console's search by name is incomplete", "err", err)
		}
		warned = failed
	})
}

// readNames updates the index of names step by step, until it has caught up with the state.
func (n *Node) readNames(ctx context.Context) error {
	for {
		current := false
		err := n.Read(ctx, fsm.Stale, func(v *store.View) (err error) {
			current, err = n.names.Step(v)
			return err
		})
		if err != nil || current {
			return err
		}
		select {
		case <-time.After(namesPause):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// Package unserved keeps a node from doing business on data that is older than fsm.OldestServed. Such a node applies its
// log, votes and answers the operator who finalizes the upgrade. It logs nothing that the release of its data could not
// read, so that release can still be started until then.
package unserved

import (
	"context"
	"fmt"
	"time"

	"coffer/fsm"
	"coffer/store"
)

// catchUpTimeout is how long a request waits for the leader to say whether the upgrade has just been finalized.
const catchUpTimeout = time.Second

// Barrier is closed until the node has a state of a version that it serves, and then stays open. Any goroutine may use it.
type Barrier struct {
	Machine *fsm.Machine
	Latest  func() *store.View // the newest state of this node
	// CatchUp waits until the node has applied all that is committed.
	CatchUp func(context.Context) error
}

// IsOpen reports whether this node serves its state.
func (b *Barrier) IsOpen() bool { return b.Machine.Version() >= fsm.OldestServed }

// Reason tells the operator why the node serves nothing, and what to do. It is empty while the barrier is open, and on a
// new node that has no state yet.
func (b *Barrier) Reason() string {
	if b.IsOpen() {
		return ""
	}
	v := b.Latest()
	defer v.Close()
	version := store.VersionOf(v)
	_, isFounded := fsm.ClusterOf(v)
	if !isFounded || version >= fsm.OldestServed {
		return ""
	}
	return fmt.Sprintf("the data is that of release %s, which release %s serves only after the upgrade is finalized. "+
		"Start the new release on every node, and then run coffer cluster finalize-upgrade", fsm.ReleaseOf(version), fsm.ReleaseOf(fsm.NewestVersion))
}

// Await reports whether the barrier has opened before the context ended.
func (b *Barrier) Await(ctx context.Context) bool {
	applied, stop := b.Machine.Watch()
	defer stop()
	for !b.IsOpen() {
		select {
		case <-applied:
		case <-ctx.Done():
			return false
		}
	}
	return true
}

// admits reports whether a request may pass. Before it refuses one, it catches up with the leader, because the operator
// may just have finalized the upgrade through another node.
func (b *Barrier) admits(ctx context.Context) bool {
	if b.IsOpen() {
		return true
	}
	ctx, cancel := context.WithTimeout(ctx, catchUpTimeout)
	defer cancel()
	_ = b.CatchUp(ctx) // Without a leader, this node's own state decides.
	return b.IsOpen()
}

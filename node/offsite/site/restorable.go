package site

import (
	"context"
	"sync"
	"time"
)

// waitTimeout is how long a response or a call waits for the store under --offsite-wait.
const waitTimeout = 5 * time.Second

// restorable is how far the offsite store can restore, as far as this node knows. The leader hears
// that from its shipper, and a follower from the leader. The zero value knows of nothing.
type restorable struct {
	mu      sync.Mutex
	index   uint64
	overdue uint64        // an entry that has waited too long; writes are refused until it is restorable
	changed chan struct{} // closed when index rises; nil while nobody waits
}

func (r *restorable) advance(index uint64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if index <= r.index {
		return
	}
	r.index = index
	if r.changed != nil {
		close(r.changed)
		r.changed = nil
	}
}

// await returns how far the store can restore, once that includes an index or the context has ended.
func (r *restorable) await(ctx context.Context, index uint64) uint64 {
	for {
		r.mu.Lock()
		reached := r.index
		if reached < index && r.changed == nil {
			r.changed = make(chan struct{})
		}
		changed := r.changed
		r.mu.Unlock()
		if reached >= index || ctx.Err() != nil {
			return reached
		}
		select {
		case <-changed:
		case <-ctx.Done():
		}
	}
}

// cover reports whether an entry becomes restorable in time. If the time runs out, the store counts as stalled.
func (r *restorable) cover(ctx context.Context, index uint64) bool {
	waiting, cancel := context.WithTimeout(ctx, waitTimeout)
	defer cancel()
	if r.await(waiting, index) >= index {
		return true
	}
	if ctx.Err() == nil {
		r.mu.Lock()
		r.overdue = max(r.overdue, index)
		r.mu.Unlock()
	}
	return false
}

func (r *restorable) isStalled() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.overdue > r.index
}

package secret

import (
	"context"
	"fmt"
	"sync"
)

// Caller is who waits for a hash.
type Caller struct {
	Source string // where the call comes from
	Known  bool   // by a session, or because the source has signed in before
}

// queue lends turns to callers. Strangers cannot take all turns, nor one source all
// places to wait.
type queue struct {
	turns   chan struct{} // for everybody
	kept    chan struct{} // for known callers; never ready if there is one turn in all
	most    int
	share   int
	mu      sync.Mutex
	waiting map[bool]int   // callers, by whether they are known; with those who have a turn
	sources map[Caller]int // the same, for each
}

func newQueue(o PasswordOptions) queue {
	kept := o.Concurrent / 2
	return queue{
		turns: make(chan struct{}, o.Concurrent-kept), kept: make(chan struct{}, kept),
		most: o.Concurrent + o.Waiting, share: o.Share, waiting: map[bool]int{}, sources: map[Caller]int{},
	}
}

// turn waits for one. The caller says when it is done.
func (q *queue) turn(ctx context.Context, who Caller) (done func(), err error) {
	if !q.enter(who) {
		return nil, ErrBusy
	}
	var kept chan struct{} // never ready
	if who.Known {
		kept = q.kept
	}
	var taken chan struct{}
	select {
	case q.turns <- struct{}{}:
		taken = q.turns
	case kept <- struct{}{}:
		taken = kept
	case <-ctx.Done():
		q.leave(who)
		return nil, fmt.Errorf("wait to hash a password: %w", ctx.Err())
	}
	return func() { <-taken; q.leave(who) }, nil
}

func (q *queue) enter(who Caller) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.waiting[who.Known] >= q.most || q.sources[who] >= q.share {
		return false
	}
	q.waiting[who.Known]++
	q.sources[who]++
	return true
}

func (q *queue) leave(who Caller) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.waiting[who.Known]--
	if q.sources[who]--; q.sources[who] == 0 {
		delete(q.sources, who)
	}
}

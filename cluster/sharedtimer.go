package cluster

import (
	"context"
	"sync"
	"time"
)

// timerInterval is how late a waiter may notice that its context has ended.
const timerInterval = 50 * time.Millisecond

// sharedTimer wakes all who wait at the same moments, so that no request needs a timer or a context of its own.
type sharedTimer struct {
	mu   sync.Mutex
	next chan struct{} // closed at the next moment, nil while nobody waits
}

// wait returns a channel that is closed within timerInterval.
func (t *sharedTimer) wait() <-chan struct{} {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.next == nil {
		next := make(chan struct{})
		t.next = next
		time.AfterFunc(timerInterval, func() {
			t.mu.Lock()
			t.next = nil
			t.mu.Unlock()
			close(next)
		})
	}
	return t.next
}

// patience is what a waiter asks of its context at each of those moments.
type patience interface{ Err() error }

// timeLimit ends a patience at a deadline, without a timer.
type timeLimit struct {
	parent   patience
	deadline time.Time
}

func (l *timeLimit) Err() error {
	if time.Now().After(l.deadline) {
		return context.DeadlineExceeded
	}
	return l.parent.Err()
}

// Package budget shares a number of bytes among owners, who take turns when there are too few.
package budget

import (
	"context"
	"errors"
	"slices"
	"sync"
)

// How many may wait. An owner's first request always may, so that a full line keeps nobody out.
const (
	MaxWaitingOfOwner = 64
	MaxWaiting        = 512
)

// The reasons why Take does not wait.
var (
	ErrOwnerWaits = errors.New("too many of this owner wait")
	ErrLineFull   = errors.New("too many wait")
)

// Budget is safe for concurrent use. It is not a weighted semaphore, because that serves
// requests in their order, and one owner with many of them would delay all others.
type Budget struct {
	size, share int64

	mu      sync.Mutex
	used    int64
	owners  map[string]*owner // those who hold or wait
	line    []*owner          // those who wait; the first is next
	waiting int               // requests
	short   bool              // see Short
}

type owner struct {
	used    int64
	waiters []*waiter
}

type waiter struct {
	bytes   int64
	granted chan struct{}
}

// New makes a budget of size bytes, of which one owner may hold share.
func New(size, share int64) *Budget {
	return &Budget{size: size, share: share, owners: map[string]*owner{}}
}

// Take waits until an owner may hold more bytes, which must not exceed the share. Unless
// it fails, the caller owes one Give. The error is one of this package or that of ctx.
func (b *Budget) Take(ctx context.Context, name string, bytes int64) error {
	w := &waiter{bytes, make(chan struct{})}
	if err := b.join(name, w); err != nil {
		return err
	}
	select {
	case <-w.granted:
		return nil
	case <-ctx.Done():
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	o := b.owners[name]
	at := slices.Index(o.waiters, w)
	if at < 0 {
		return nil // It was granted meanwhile.
	}
	o.waiters = slices.Delete(o.waiters, at, at+1)
	if b.waiting--; len(o.waiters) == 0 {
		b.requeue(name, o)
	}
	b.grant()
	return ctx.Err()
}

// Give returns what Take has granted. The owner's next request goes behind all others.
func (b *Budget) Give(name string, bytes int64) {
	b.mu.Lock()
	defer b.mu.Unlock()
	o := b.owners[name]
	b.used, o.used = b.used-bytes, o.used-bytes
	b.requeue(name, o)
	b.grant()
}

// Short reports whether somebody waits for bytes that others hold, and not just for their own share.
func (b *Budget) Short() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.short
}

func (b *Budget) join(name string, w *waiter) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	o := b.owners[name]
	if o == nil {
		o = &owner{}
		b.owners[name] = o
	}
	switch {
	case len(o.waiters) == 0:
		b.line = append(b.line, o)
	case len(o.waiters) >= MaxWaitingOfOwner:
		return ErrOwnerWaits
	case b.waiting >= MaxWaiting:
		return ErrLineFull
	}
	o.waiters = append(o.waiters, w)
	b.waiting++
	b.grant()
	return nil
}

// requeue moves an owner who waits to the end of the line, and forgets one who neither waits nor holds.
func (b *Budget) requeue(name string, o *owner) {
	b.line = slices.DeleteFunc(b.line, func(other *owner) bool { return other == o })
	if len(o.waiters) > 0 {
		b.line = append(b.line, o)
	} else if o.used == 0 {
		delete(b.owners, name)
	}
}

// grant serves the line, one request of an owner at a time. It passes over owners who have their
// share, but not over a request that finds too little: smaller ones would starve it.
func (b *Budget) grant() {
	b.short = false
	for at := 0; at < len(b.line); {
		o := b.line[at]
		w := o.waiters[0]
		if o.used+w.bytes > b.share {
			at++
			continue
		}
		if b.short = b.used+w.bytes > b.size; b.short {
			return
		}
		b.used, o.used, b.waiting = b.used+w.bytes, o.used+w.bytes, b.waiting-1
		close(w.granted)
		b.line, o.waiters = slices.Delete(b.line, at, at+1), slices.Delete(o.waiters, 0, 1)
		if len(o.waiters) > 0 {
			b.line = append(b.line, o)
		}
	}
}

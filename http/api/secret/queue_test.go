package secret

import (
	"context"
	"errors"
	"runtime"
	"strconv"
	"sync"
	"testing"
)

// crowd lets strangers wait for a turn until the test says so.
type crowd struct {
	*testing.T
	queue   *queue
	context context.Context
	waiters sync.WaitGroup
	held    []func()
}

func newCrowd(t *testing.T, o PasswordOptions) *crowd {
	ctx, cancel := context.WithCancel(t.Context())
	q := newQueue(o)
	c := &crowd{T: t, queue: &q, context: ctx}
	t.Cleanup(func() {
		cancel()
		c.waiters.Wait()
		for _, done := range c.held {
			done()
		}
		if len(q.sources) != 0 || q.waiting[true]+q.waiting[false] != 0 {
			t.Errorf("%d sources are left in the queue", len(q.sources))
		}
	})
	return c
}

// takes wants a turn at once.
func (c *crowd) takes(who Caller) (done func()) {
	c.Helper()
	done, err := c.queue.turn(c.context, who)
	if err != nil {
		c.Fatal(err)
	}
	return done
}

// holds takes a turn until the test ends.
func (c *crowd) holds(who Caller) { c.Helper(); c.held = append(c.held, c.takes(who)) }

// waits makes a caller wait until the test ends.
func (c *crowd) waits(who Caller) {
	before := c.count(who)
	c.waiters.Go(func() {
		if _, err := c.queue.turn(c.context, who); !errors.Is(err, context.Canceled) {
			c.Errorf("%v: got %v instead of waiting", who, err)
		}
	})
	for c.count(who) == before {
		runtime.Gosched()
	}
}

func (c *crowd) count(who Caller) int {
	c.queue.mu.Lock()
	defer c.queue.mu.Unlock()
	return c.queue.sources[who]
}

func (c *crowd) isSentAway(who Caller) {
	c.Helper()
	if _, err := c.queue.turn(c.context, who); !errors.Is(err, ErrBusy) {
		c.Errorf("%v: got %v, want %v", who, err, ErrBusy)
	}
}

func TestStrangersLeaveATurnToKnownCallers(t *testing.T) {
	c := newCrowd(t, PasswordOptions{Concurrent: 2, Waiting: 10, Share: 2})
	c.holds(Caller{Source: "0"})
	for i := range 11 {
		c.waits(Caller{Source: strconv.Itoa(i + 1)})
	}
	c.isSentAway(Caller{Source: "another"})
	for range 3 {
		c.takes(Caller{Source: "home", Known: true})()
	}
}

func TestOneSourceCannotTakeAllPlacesToWait(t *testing.T) {
	c := newCrowd(t, PasswordOptions{Concurrent: 1, Waiting: 10, Share: 2})
	c.holds(Caller{Source: "0"})
	c.waits(Caller{Source: "0"})
	c.isSentAway(Caller{Source: "0"})
	c.waits(Caller{Source: "1"})
	c.waits(Caller{Source: "0", Known: true})
}

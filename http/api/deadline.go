package api

import (
	"context"
	"time"
)

// A write that finds no leader must end, but most calls never wait for
// anything. So the deadline's timer is made when somebody asks for Done; who
// only asks now and then whether the call is over needs none.

// Deadline is when the call gives up.
func (c *Call) Deadline() (time.Time, bool) {
	if !c.until.IsZero() {
		return c.until, true
	}
	deadline := c.start.Add(c.mux.options.Deadline)
	if sooner, ok := c.Context.Deadline(); ok && sooner.Before(deadline) {
		return sooner, true
	}
	return deadline, true
}

// Done is closed when the client has gone, the deadline has passed or the call
// is over.
func (c *Call) Done() <-chan struct{} {
	c.deadlineMu.Lock()
	defer c.deadlineMu.Unlock()
	return c.withDeadline().Done()
}

// Err says why the call is over, nil while it is not.
func (c *Call) Err() error {
	c.deadlineMu.Lock()
	defer c.deadlineMu.Unlock()
	if c.bounded != nil {
		return c.bounded.Err()
	}
	if err := c.Context.Err(); err != nil {
		return err
	}
	if deadline, _ := c.Deadline(); !time.Now().Before(deadline) {
		return context.DeadlineExceeded
	}
	return nil
}

// Insist keeps the client from ending the call, which has the time of a new one: what
// a client may have learned must be counted. Nobody else may use the call meanwhile.
func (c *Call) Insist() { c.restart(context.WithoutCancel(c.Context)) }

// renew gives the call the time of a new one, after it has waited for its body.
func (c *Call) renew() { c.restart(c.Context) }

func (c *Call) restart(parent context.Context) {
	c.deadlineMu.Lock()
	defer c.deadlineMu.Unlock()
	if c.cancel != nil {
		c.cancel()
	}
	c.until = time.Now().Add(c.mux.options.Deadline)
	c.bounded, c.cancel = context.WithDeadline(parent, c.until)
}

// callKey is the context key of the Call itself.
type callKey struct{}

// Value is that of the request's context.
func (c *Call) Value(key any) any {
	if key == (callKey{}) {
		return c
	}
	c.deadlineMu.Lock()
	bounded := c.bounded
	c.deadlineMu.Unlock()
	if bounded != nil {
		return bounded.Value(key)
	}
	return c.Context.Value(key)
}

// withDeadline makes the timer. The caller holds deadlineMu.
func (c *Call) withDeadline() context.Context {
	if c.bounded == nil {
		c.bounded, c.cancel = context.WithDeadline(c.Context, c.start.Add(c.mux.options.Deadline))
	}
	return c.bounded
}

// over is the context of calls that have ended before somebody asked for Done.
var over = func() context.Context {
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	return ctx
}()

// release frees the timer. Whoever still waits is told.
func (c *Call) release() {
	c.deadlineMu.Lock()
	defer c.deadlineMu.Unlock()
	if c.bounded == nil {
		c.bounded = over
		return
	}
	if c.cancel != nil {
		c.cancel()
	}
}

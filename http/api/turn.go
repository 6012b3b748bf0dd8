package api

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"sync"
	"time"

	"coffer/fsm"
	"coffer/http/api/budget"
)

// Large request bodies share a budget of bytes, which limits the memory that they use together. A body gets its "turn" when
// the budget grants it its bytes. These constants set the rules.
const (
	// SmallBody is how many bytes of any body are read without taking from the budget. So a small request such as a
	// transfer never waits, and a client that announces a large body without sending it reserves nothing.
	SmallBody = 32 << 10
	// MaxTurnWait is the longest that a body waits for its turn. It is less than the minute after which proxies give up.
	MaxTurnWait = 45 * time.Second
	// While other requests wait for the budget, a body must arrive at a rate that completes it within BodyPace. It may fall
	// behind that rate by BodySlack.
	BodyPace  = 20 * time.Second
	BodySlack = 2 * time.Second
)

// paceCheck is the interval at which checkPace rechecks a body that has fallen behind.
const paceCheck = 250 * time.Millisecond

// newBudget returns a budget of size bytes, of which one caller may hold a quarter. It raises both limits if necessary, so
// that the largest body fits into a caller's share, and the whole budget has space for two such bodies.
func newBudget(size int64) *budget.Budget {
	size = max(size, 2*MaxBodyLimit)
	return budget.New(size, max(size/4, MaxBodyLimit))
}

// turn wraps a request body that may be large. Before it reads more than SmallBody bytes, it reserves the body's length
// from the budget, and it keeps the reservation until the call ends. It replaces the request's Body, so a handler cannot
// bypass the budget, however it reads.
type turn struct {
	io.ReadCloser
	call    *Call
	owner   string
	held    int64
	granted time.Time

	mu      sync.Mutex // guards the fields below, because checkPace runs on the timer's goroutine
	timer   *time.Timer
	read    int64
	reading bool // a Read is waiting for data from the client
	ended   bool
	refused *Problem
}

// meter puts a body under the budget, unless it is known to be small.
func (c *Call) meter() {
	if r := c.request; c.mux.budget != nil && (r.ContentLength > SmallBody || r.ContentLength < 0) {
		c.turn = &turn{ReadCloser: r.Body, call: c}
		metered := *r // Copy it: net/http needs its original Body to send an early error without awaiting the upload.
		metered.Body, c.request = c.turn, &metered
	}
}

// BodyOf sets the owner whose share of the budget the body counts against. It is for routes whose credential is in the
// path, and must be called before the body is read. By default the owner is the authenticated caller, or else the client's
// address.
func (c *Call) BodyOf(owner string) {
	if c.turn != nil && c.turn.held == 0 {
		c.turn.owner = owner
	}
}

// Read reads from the body, and waits for the budget once SmallBody bytes have been read. It fails with a *Problem if the
// body gets no turn, or loses its turn by arriving too slowly.
func (t *turn) Read(p []byte) (int, error) {
	switch {
	case t.held > 0:
	case t.read < SmallBody:
		p = p[:min(int64(len(p)), SmallBody-t.read)]
	case t.refused == nil:
		t.take()
	}
	if refused := t.note(0, true); refused != nil {
		return 0, refused
	}
	n, err := t.ReadCloser.Read(p)
	if refused := t.note(n, false); refused != nil {
		return 0, refused
	}
	if t.held > 0 && errors.Is(err, io.EOF) {
		t.call.renew()
	}
	return n, err
}

func (t *turn) note(read int, reading bool) *Problem {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.read += int64(read)
	t.reading = reading && t.refused == nil
	return t.refused
}

// take waits until the budget grants the body's bytes. It then restarts the deadlines for reading and for the call, so that
// the wait counts against neither. A body without a Content-Length reserves the largest size that its route allows. No body
// reserves more than MaxBodyLimit, because no route keeps more than that in memory.
func (t *turn) take() {
	c := t.call
	bytes, timeout := min(c.target.Spec.MaxBody(), MaxBodyLimit), ReadTimeout
	if length := c.request.ContentLength; length > 0 {
		bytes = min(bytes, length)
	}
	if len(c.target.Spec.Parts) > 0 {
		timeout = PartsTimeout
	}
	if t.owner == "" {
		t.owner = c.clientKey(true)
	}
	c.allowReading(MaxTurnWait + timeout)
	ctx, cancel := context.WithTimeout(c.Context, MaxTurnWait)
	defer cancel()
	if err := c.mux.budget.Take(ctx, t.owner, bytes); err != nil {
		t.refused = noTurn(err)
		return
	}
	c.allowReading(timeout)
	c.renew()
	t.mu.Lock()
	defer t.mu.Unlock()
	t.held, t.granted, t.timer = bytes, time.Now(), time.AfterFunc(BodySlack, t.checkPace)
}

// checkPace aborts the read of a body that has fallen behind BodyPace while other requests wait for the budget. Otherwise
// it schedules the next check. So as long as nobody waits, a slow client such as a phone gets the full read timeout.
func (t *turn) checkPace() {
	t.mu.Lock()
	defer t.mu.Unlock()
	due := BodySlack + time.Duration(int64(BodyPace)*t.read/t.held)
	switch late := time.Since(t.granted) - due; {
	case t.ended:
	case late >= 0 && t.reading && t.call.mux.budget.Short():
		seconds := int64(BodyPace / time.Second)
		t.refused = busy(fmt.Sprintf("must arrive within %d seconds while other requests are queued", seconds), seconds, nil)
		t.call.allowReading(-time.Second)
	default:
		t.timer.Reset(max(paceCheck, -late))
	}
}

// end stops the pace checks, and returns the reserved bytes to the budget.
func (t *turn) end() {
	if t == nil || t.held == 0 {
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.ended = true
	t.timer.Stop()
	t.call.mux.budget.Give(t.owner, t.held)
}

// refusal returns the error with which the body was denied its turn or lost it, or nil. The client gets this error even if
// the handler has ignored or replaced it.
func (t *turn) refusal() *Problem {
	if t == nil {
		return nil
	}
	return t.note(0, false)
}

// parse calls build, which decodes the body into values. For a large body it first takes a slot in a semaphore, because
// decoding a body with many fields needs many times its size in memory. Decoding waits for nothing but the CPU, so a few
// slots are enough.
func (c *Call) parse(build func()) {
	if c.turn != nil && c.turn.held > 0 {
		c.mux.parsers <- struct{}{}
		defer func() { <-c.mux.parsers }()
	}
	build()
}

// allowReading sets the connection's read deadline to timeout from now, and its write deadline to WriteTimeout after that.
// It ignores the errors, which a writer returns if it does not support deadlines.
func (c *Call) allowReading(timeout time.Duration) {
	connection, until := http.NewResponseController(c.writer), time.Now().Add(timeout)
	_, _ = connection.SetReadDeadline(until), connection.SetWriteDeadline(until.Add(WriteTimeout))
}

func noTurn(err error) *Problem {
	switch {
	case errors.Is(err, budget.ErrOwnerWaits):
		p := busy(fmt.Sprintf("exceeds the limit of %d queued large requests for one caller", budget.MaxWaitingOfOwner), budget.MaxWaitingOfOwner, err)
		p.Kind, p.Code = fsm.Limited, CodeRateLimit
		return p
	case errors.Is(err, budget.ErrLineFull):
		return busy(fmt.Sprintf("cannot be queued, because %d large requests are already queued", budget.MaxWaiting), budget.MaxWaiting, err)
	}
	seconds := int64(MaxTurnWait / time.Second)
	return busy(fmt.Sprintf("was queued behind other large requests for %d seconds", seconds), seconds, err)
}

// busy returns the error for a body that the server cannot accept at the moment. It tells the client to retry in five
// seconds.
func busy(reason string, limit int64, cause error) *Problem {
	p := beyond(CodeUnavailable, "body", reason, limit)
	p.Kind, p.RetryAfter, p.Cause = fsm.Unavailable, 5*time.Second, errors.Join(errors.New("the body "+reason), cause)
	return p
}

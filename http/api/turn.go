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

// The rules of the budget for bodies in flight.
const (
	// SmallBody is how many bytes of any body are read without a turn. So a transfer never
	// waits, and a client that only announces a large body holds nothing.
	SmallBody = 32 << 10
	// MaxTurnWait is how long a body waits for its turn. Proxies give up after a minute.
	MaxTurnWait = 45 * time.Second
	// While others wait, a body must keep the pace at which it arrives within BodyPace.
	// It may fall behind by BodySlack.
	BodyPace  = 20 * time.Second
	BodySlack = 2 * time.Second
)

// paceCheck is how often a body that is behind is looked at.
const paceCheck = 250 * time.Millisecond

// newBudget gives one caller a quarter. The largest body fits into that, and leaves room for another.
func newBudget(size int64) *budget.Budget {
	size = max(size, 2*MaxBodyLimit)
	return budget.New(size, max(size/4, MaxBodyLimit))
}

// turn is a body that may be large. Before more than SmallBody of it is read, it takes its
// length from the budget, and it holds that until the call ends. It wraps the body of the
// request, so no way to read one gets around it.
type turn struct {
	io.ReadCloser
	call    *Call
	owner   string
	held    int64
	granted time.Time

	mu      sync.Mutex // for the timer
	timer   *time.Timer
	read    int64
	reading bool // the server waits for the client
	ended   bool
	refused *Problem
}

// meter puts a body under the budget, unless it is known to be small.
func (c *Call) meter() {
	if r := c.request; c.mux.budget != nil && (r.ContentLength > SmallBody || r.ContentLength < 0) {
		c.turn = &turn{ReadCloser: r.Body, call: c}
		metered := *r // By its own request's body net/http knows that an early refusal need not wait for it.
		metered.Body, c.request = c.turn, &metered
	}
}

// BodyOf names whose share of the budget the body takes, on a route whose path is the
// credential. Otherwise that is the caller, or the address of one who is not known.
func (c *Call) BodyOf(owner string) {
	if c.turn != nil && c.turn.held == 0 {
		c.turn.owner = owner
	}
}

// Read fails with a *Problem if the body gets no turn, or loses it.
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

// take waits for the turn. The time of that counts against no other deadline. A body without a
// length counts as the largest of its route, and no route keeps more than MaxBodyLimit of one.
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

// checkPace ends a read that is behind while others wait. With nobody waiting, a slow phone has all its time.
func (t *turn) checkPace() {
	t.mu.Lock()
	defer t.mu.Unlock()
	due := BodySlack + time.Duration(int64(BodyPace)*t.read/t.held)
	switch late := time.Since(t.granted) - due; {
	case t.ended:
	case late >= 0 && t.reading && t.call.mux.budget.Short():
		seconds := int64(BodyPace / time.Second)
		t.refused = busy(fmt.Sprintf("must arrive within %d seconds while others wait", seconds), seconds, nil)
		t.call.allowReading(-time.Second)
	default:
		t.timer.Reset(max(paceCheck, -late))
	}
}

// end gives the bytes back.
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

// refusal is why the body was not read. It is answered whatever a handler has made of it.
func (t *turn) refusal() *Problem {
	if t == nil {
		return nil
	}
	return t.note(0, false)
}

// parse runs what builds values from a body. That takes many times the bytes of a body with
// many members, and only processor time, so few large bodies do it at once.
func (c *Call) parse(build func()) {
	if c.turn != nil && c.turn.held > 0 {
		c.mux.parsers <- struct{}{}
		defer func() { <-c.mux.parsers }()
	}
	build()
}

// allowReading sets the time that is left for the body. A writer without deadlines has none to set.
func (c *Call) allowReading(timeout time.Duration) {
	connection, until := http.NewResponseController(c.writer), time.Now().Add(timeout)
	_, _ = connection.SetReadDeadline(until), connection.SetWriteDeadline(until.Add(WriteTimeout))
}

func noTurn(err error) *Problem {
	switch {
	case errors.Is(err, budget.ErrOwnerWaits):
		p := busy(fmt.Sprintf("must not be one of more than %d large ones of a caller that wait", budget.MaxWaitingOfOwner), budget.MaxWaitingOfOwner, err)
		p.Kind, p.Code = fsm.Limited, CodeRateLimit
		return p
	case errors.Is(err, budget.ErrLineFull):
		return busy(fmt.Sprintf("cannot wait behind %d large ones", budget.MaxWaiting), budget.MaxWaiting, err)
	}
	seconds := int64(MaxTurnWait / time.Second)
	return busy(fmt.Sprintf("has had no turn within %d seconds", seconds), seconds, err)
}

// busy refuses a body that may be sent again.
func busy(reason string, limit int64, cause error) *Problem {
	p := beyond(CodeUnavailable, "body", reason, limit)
	p.Kind, p.RetryAfter, p.Cause = fsm.Unavailable, 5*time.Second, errors.Join(errors.New("the body "+reason), cause)
	return p
}

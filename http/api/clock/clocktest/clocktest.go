// Package clocktest is the time of test nodes, which does not depend on the day of the run.
//
// A test program begins at Noon, or at the instant that the variable CLOCK gives in the form of
// RFC 3339. From there its time runs at the real pace, so that a node's own work goes on.
package clocktest

import (
	"cmp"
	"fmt"
	"os"
	"sync"
	"time"
)

// Noon is the default start: a Wednesday, far from the end of its day and of its month.
const Noon = "2027-02-17T12:00:00Z"

// A time.Duration reaches every instant of these years from today.
const (
	minYear = 1970
	maxYear = 2200
)

// offset is how far the time of this test program is ahead of the system's.
var offset = sync.OnceValue(func() time.Duration {
	start, err := time.Parse(time.RFC3339, cmp.Or(os.Getenv("CLOCK"), Noon))
	if err != nil {
		panic(fmt.Sprintf("CLOCK must be an instant such as %s: %v", Noon, err))
	}
	if start.Year() < minYear || start.Year() > maxYear {
		panic(fmt.Sprintf("CLOCK must lie in the years %d to %d", minYear, maxYear))
	}
	return time.Until(start)
})

// Now returns the time of this test program. Every Clock shows it until it is moved.
func Now() time.Time { return time.Now().Add(offset()) }

// Offset returns how far Now is ahead of the system's time, for the clock of another process.
func Offset() time.Duration { return offset() }

// Clock is a clock that one test may move. The zero value shows Now. It is safe for concurrent use.
type Clock struct {
	mu        sync.Mutex
	ahead     time.Duration // of Now
	paused    time.Time     // takes the place of Now unless it is zero
	listeners []func()
}

// At returns a clock that runs on from an instant.
func At(start time.Time) *Clock {
	c := &Clock{}
	c.Set(start)
	return c
}

// System returns a clock that shows the system's time, for a test with a program that has no other.
func System() *Clock { return &Clock{ahead: -offset()} }

// Now returns the time of the clock.
func (c *Clock) Now() time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.paused.IsZero() {
		return Now().Add(c.ahead)
	}
	c.paused = c.paused.Add(time.Microsecond)
	return c.paused.Add(c.ahead)
}

// Pause keeps real time from counting, so that a slow test stays within one window of a rate limit.
// Each reading still adds a microsecond, since a node expects its clock to reach its log's time.
// If a minute or a step of one-time codes is about to end, the clock pauses at the start of the next one,
// so that those microseconds cannot cross into it.
func (c *Clock) Pause() {
	const codeStep = 30 * time.Second
	c.mu.Lock()
	defer c.mu.Unlock()
	at := Now()
	shown := at.Add(c.ahead)
	left := shown.Truncate(codeStep).Add(codeStep).Sub(shown)
	if left < time.Second {
		at = at.Add(left)
	}
	c.paused = cmp.Or(c.paused, at)
}

// Advance moves the clock, backwards for a negative duration, and then calls the functions of OnMove.
func (c *Clock) Advance(d time.Duration) {
	c.mu.Lock()
	c.ahead += d
	listeners := c.listeners
	c.mu.Unlock()
	for _, moved := range listeners {
		moved()
	}
}

// Set moves the clock to an instant, as Advance does.
func (c *Clock) Set(to time.Time) { c.Advance(to.Sub(c.Now())) }

// OnMove registers a function that is called after each move. Tests give it the ClockMoved of their node.
func (c *Clock) OnMove(moved func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.listeners = append(c.listeners, moved)
}

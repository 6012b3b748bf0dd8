package dev

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync/atomic"
	"time"

	"coffer/http/api"
	"coffer/http/service/testbed"
	"coffer/node/task"
	"coffer/store/osfile"
)

const (
	clockFile     = "test-clock.json"
	maxYearsAhead = 50
	maxAhead      = maxYearsAhead * 8766 * time.Hour
)

// Clock runs at the pace of another clock, and ahead of it. The data directory keeps how far, because the time of a ledger never goes back.
type Clock struct {
	Real func() time.Time

	ahead atomic.Int64 // a time.Duration
	calls doneCalls    // guarded by the Testbed
}

// savedClock is the content of clockFile.
type savedClock struct {
	Ahead time.Duration
	Calls doneCalls
}

// Now returns the time of the clock. Any goroutine may call it.
func (c *Clock) Now() time.Time { return c.Real().Add(c.Ahead()) }

// Ahead returns how far tests have moved the clock.
func (c *Clock) Ahead() time.Duration { return time.Duration(c.ahead.Load()) }

// Load puts the clock as far ahead as it was when a directory was last used.
func (c *Clock) Load(dataDir string) error {
	path := filepath.Join(dataDir, clockFile)
	content, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	var saved savedClock
	if err == nil {
		err = json.Unmarshal(content, &saved)
	}
	if err != nil {
		return fmt.Errorf("read the test clock in %s: %w", path, err)
	}
	c.set(saved)
	return nil
}

func (c *Clock) set(saved savedClock) {
	c.calls = saved.Calls
	c.ahead.Store(int64(saved.Ahead))
}

// move saves the new time before anybody can read it, so no crash leaves the log ahead of the clock.
func (c *Clock) move(dataDir string, call doneCall, by time.Duration, to time.Time) error {
	field := "seconds"
	if by == 0 {
		field = "to"
		by = to.Sub(c.Now())
	}
	switch {
	case by < 0:
		return api.Invalid(field, "must be after "+c.Now().UTC().Format(time.RFC3339)+", because the clock never goes back")
	case by > maxAhead-c.Ahead():
		return api.Invalid(field, fmt.Sprintf("would put the clock more than %d years ahead; a new data directory begins at the real time", maxYearsAhead))
	}
	saved := savedClock{Ahead: c.Ahead() + by, Calls: c.calls.with(call)}
	content, err := json.Marshal(saved)
	if err != nil {
		return err
	}
	if err := osfile.WriteDurably(filepath.Join(dataDir, clockFile), content); err != nil {
		return err
	}
	c.set(saved)
	return nil
}

// Advance moves the clock, and waits for what falls due.
func (t *Testbed) Advance(c testbed.Call, by time.Duration, to time.Time) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if err := t.checkWritable(c); err != nil {
		return err
	}
	call, isRepeat, err := t.Clock.calls.find(c)
	if err == nil && !isRepeat {
		err = t.Clock.move(t.DataDir, call, by, to)
	}
	if err != nil {
		return err
	}
	t.ClockMoved()
	return unfinished(t.catchUp(c))
}

// catchUp brings the state to the time of the clock. It waits for no task that calls others.
func (t *Testbed) catchUp(ctx context.Context) error {
	// Some reports go by the time of the latest entry, and an assertion is an entry that changes nothing.
	if err := task.Assertion().Pass(ctx, t.Node); err != nil {
		return err
	}
	if err := t.stateNewDay(ctx); err != nil {
		return err
	}
	return t.awaitTasks(ctx,
		task.Expiry(), task.Requests(), task.Votes(), task.Cards(), task.Erasure(), task.Approvals(), task.Seals(), task.Days(), task.Files(), task.Cases(),
		task.Escrows(), task.Withdrawals(), task.Issuing(), task.Authorizations(), task.Sandbox(), task.Settlements(), task.Calendar())
}

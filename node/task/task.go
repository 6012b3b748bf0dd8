// Package task is the work only the leader does: it reads due rows, acts, and
// submits what happened as a command. A late report of an old leader is
// harmless, because the handler looks again.
package task

import (
	"context"
	"sync"
	"time"

	"coffer/fsm"
	"coffer/http/api/clock"
	"coffer/store"
)

// Lead is what a task may use while its node leads.
type Lead interface {
	fsm.Proposer
	fsm.Reader
	Caller(ctx context.Context) fsm.Caller
	Watch() (signal <-chan struct{}, cancel func())
	Digest() (index uint64, digest [32]byte, ok bool)
}

// Task is one kind of leader work.
type Task struct {
	Name string
	// Begin is called once in a leadership, before Next. It may be nil.
	Begin func(lead Lead)
	// Next tells when there is something to do, by the wall clock of this node;
	// ok is false while there is nothing.
	Next func(r store.Reader, now store.Time) (due store.Time, ok bool)
	// Pass does what is due, bounded. It is called again while Next says so, and after an
	// error only when the pause of a Retry is over.
	Pass func(ctx context.Context, lead Lead) error
	// Work is for what is more than passes. It goes on until the leadership ends, and
	// Next and Pass are not called. It reports its failures to retry.
	Work func(ctx context.Context, lead Lead, retry *Retry)
}

// Interval is when work is due that is done again and again. A clock that is set
// neither delays nor repeats it.
type Interval struct {
	Length time.Duration
	began  time.Time
	node   fsm.Reader // whose clock counts; nil for that of the system
}

// Begin says that the work begins now.
func (i *Interval) Begin() { i.began = clock.Now(i.node) }

// BeginOn is Begin for an interval that follows the clock of the leader from now on. One
// that only paces work, as between two probes of peers, keeps the clock of the system.
func (i *Interval) BeginOn(lead Lead) {
	i.node = lead
	i.Begin()
}

// Next is the Next of a Task.
func (i *Interval) Next(_ store.Reader, now store.Time) (due store.Time, ok bool) {
	return now.Add((i.Length - clock.Now(i.node).Sub(i.began)).Microseconds()), true
}

// Run works on all tasks until the leadership ends, then waits for them.
func Run(ctx context.Context, tasks []Task, lead Lead, o Observer) {
	var running sync.WaitGroup
	for _, t := range tasks {
		retry := &Retry{observer: o, task: t.Name}
		if t.Work != nil {
			running.Go(func() { t.Work(ctx, lead, retry) })
			continue
		}
		running.Go(func() { t.run(ctx, lead, retry) })
	}
	running.Wait()
}

const (
	longestWait = time.Minute      // between two looks, even when nothing is due
	shortWait   = time.Millisecond // between two passes in a row
	beat        = 50 * time.Millisecond
)

func (t Task) run(ctx context.Context, lead Lead, retry *Retry) {
	signal, cancel := lead.Watch()
	defer cancel()
	if t.Begin != nil {
		t.Begin(lead)
	}
	for ctx.Err() == nil {
		wait, err := t.step(ctx, lead, retry)
		if err != nil {
			pause(ctx, retry.Failed(ctx, err))
			continue
		}
		timer := time.NewTimer(wait)
		select {
		case <-ctx.Done():
		case <-timer.C:
		case <-signal:
			pause(ctx, min(wait, untilBeat()))
		}
		timer.Stop()
	}
}

// untilBeat is the wait after an entry: many entries a second must not mean many looks.
// All tasks look on one beat and so share a view, since each new one costs the writer a copy.
func untilBeat() time.Duration { return time.Until(time.Now().Truncate(beat).Add(beat)) }

func pause(ctx context.Context, d time.Duration) {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-ctx.Done():
	case <-timer.C:
	}
}

// step looks once, passes if something is due, and says how long to wait. A row of failures
// ends with a pass that succeeds, or when no work is left.
func (t Task) step(ctx context.Context, lead Lead, retry *Retry) (wait time.Duration, err error) {
	var due store.Time
	var ok bool
	now := store.TimeOf(clock.Now(lead))
	err = lead.Read(ctx, fsm.Stale, func(v *store.View) error {
		due, ok = t.Next(v, now)
		return nil
	})
	if err != nil {
		return 0, err
	}
	if !ok {
		retry.Succeeded()
		return longestWait, nil
	}
	if due > now {
		return min(longestWait, time.Duration(due-now)*time.Microsecond), nil
	}
	if err := t.Pass(ctx, lead); err != nil {
		return 0, err
	}
	retry.Succeeded()
	return shortWait, nil
}

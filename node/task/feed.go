package task

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"coffer/fsm"
	"coffer/fsm/ledger/book"
	"coffer/fsm/ledger/webhook"
	"coffer/http/clock"
	"coffer/store"
)

// A receiver that takes nothing of a whole round gets a pause of a tenth of the time for which it has done so, within these limits.
const (
	minOutagePause = 250 * time.Millisecond
	maxOutagePause = time.Minute
)

// DeliverFeeds sends the events of ledgers to their webhooks. A webhook has one lane for new events and one for
// retries, so neither waits for the other. A lane has one round under way at a time.
func (c *Courier) DeliverFeeds() Task {
	return Task{Name: "deliver feeds", Work: func(ctx context.Context, lead Lead, retry *Retry) {
		f := feeding{Courier: c, lead: lead, retry: retry, slots: make(chan struct{}, lanesMost), ended: make(chan struct{}, 1)}
		f.work(ctx)
	}}
}

// feeding is the work of one leadership.
type feeding struct {
	*Courier
	lead    Lead
	slots   chan struct{} // a round holds one, and lanes get them in turn
	ended   chan struct{} // a lane has stopped running
	running sync.WaitGroup

	mu    sync.Mutex // guards retry, lanes and their states
	retry *Retry
	lanes map[feedLane]*laneState // those that run, or have something to send
}

type feedLane struct {
	endpoint store.ID
	retries  bool
}

type laneState struct {
	isRunning bool
	wokenAt   store.Time // that of the webhook when the lane last began
	downSince time.Time
	resumeAt  time.Time
}

func (f *feeding) work(ctx context.Context) {
	defer f.running.Wait()
	signal, cancel := f.lead.Watch()
	defer cancel()
	for ctx.Err() == nil {
		began := time.Now()
		var wait time.Duration
		err := f.lead.Read(ctx, fsm.Stale, func(v *store.View) error {
			wait = f.startLanes(ctx, v)
			return nil
		})
		if err != nil {
			pause(ctx, f.failed(ctx, err))
			continue
		}
		rest := min(20*time.Since(began), time.Second) // Thousands of webhooks take no more than a twentieth of a core.
		select {
		case <-ctx.Done():
		case <-time.After(wait):
		case <-signal:
		case <-f.ended:
		}
		pause(ctx, rest)
		pause(ctx, untilBeat())
	}
}

// startLanes runs the lanes that have something to send, and returns when to look again at the latest.
func (f *feeding) startLanes(ctx context.Context, v *store.View) time.Duration {
	due, wait := f.dueLanes(v)
	f.mu.Lock()
	defer f.mu.Unlock()
	kept := map[feedLane]*laneState{}
	for name, state := range f.lanes {
		if _, isDue := due[name]; isDue || state.isRunning {
			kept[name] = state
		}
	}
	f.lanes = kept
	for name, wokenAt := range due {
		state := f.lanes[name]
		if state == nil || !state.isRunning && state.wokenAt != wokenAt {
			state = &laneState{wokenAt: wokenAt}
			f.lanes[name] = state
		}
		left := time.Until(state.resumeAt)
		switch {
		case state.isRunning:
		case left > 0:
			wait = min(wait, left)
		default:
			state.isRunning = true
			f.running.Go(func() { f.run(ctx, name, state) })
		}
	}
	return wait
}

// dueLanes returns the WokenAt of each lane that has something to send, and the time until the next retry.
func (f *feeding) dueLanes(v *store.View) (due map[feedLane]store.Time, wait time.Duration) {
	due = map[feedLane]store.Time{}
	wait = longestWait
	if _, isOn := f.surface(book.Platform); !isOn {
		return due, wait
	}
	now := f.now(v)
	for _, p := range webhook.All(v) {
		if p.Feed().HasAfter(v, p.Position) {
			due[feedLane{endpoint: p.Endpoint}] = p.WokenAt
		}
		next := p.NextRetryAt(v)
		if next > now {
			wait = min(wait, time.Duration(next-now)*time.Microsecond)
		} else if next != 0 {
			due[feedLane{endpoint: p.Endpoint, retries: true}] = p.WokenAt
		}
	}
	return due, wait
}

// now is never before the time of the log, so what a command has made due at once is due.
func (f *feeding) now(v *store.View) store.Time {
	return max(store.TimeOf(clock.Now(f.lead)), v.Applied().Time)
}

// run sends rounds until the lane has caught up, or has to pause.
func (f *feeding) run(ctx context.Context, name feedLane, state *laneState) {
	for goesOn := true; goesOn; {
		r, err := f.sendRound(ctx, name)
		var wait time.Duration
		if err != nil {
			wait = f.failed(ctx, err)
		}
		f.mu.Lock()
		if err == nil {
			f.retry.Succeeded()
			wait = state.pauseAfter(r)
		}
		goesOn = err == nil && wait == 0 && r.isFull()
		state.isRunning = goesOn
		state.resumeAt = time.Now().Add(wait)
		f.mu.Unlock()
	}
	select {
	case f.ended <- struct{}{}:
	default:
	}
}

// pauseAfter returns no pause for a few failures, because they may be due to their events alone.
func (s *laneState) pauseAfter(r *round) time.Duration {
	isUnsent := func(item roundItem) bool { return item.unsent }
	if r.ended > 0 || r.failed < laneWorkers && !slices.ContainsFunc(r.items, isUnsent) {
		s.downSince = time.Time{}
		return 0
	}
	if s.downSince.IsZero() {
		s.downSince = time.Now()
	}
	return min(max(time.Since(s.downSince)/10, minOutagePause), maxOutagePause)
}

// sendRound reads, sends and records one round. Until the report is in the log, this leader sends none of its events again.
func (f *feeding) sendRound(ctx context.Context, name feedLane) (*round, error) {
	select {
	case f.slots <- struct{}{}:
		defer func() { <-f.slots }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	r := &round{Courier: f.Courier}
	err := f.lead.Read(ctx, fsm.Stale, func(v *store.View) error { return r.load(v, name, f.now(v)) })
	if err != nil {
		return nil, err
	}
	report := r.send(ctx, f.lead)
	for len(report.Passes) > 0 && ctx.Err() == nil {
		err := submit(ctx, f.lead, webhook.Record, report)
		if err == nil {
			break
		}
		pause(ctx, f.failed(ctx, err))
	}
	return r, ctx.Err()
}

func (f *feeding) failed(ctx context.Context, err error) time.Duration {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.retry.Failed(ctx, fmt.Errorf("send the webhooks of ledgers: %w", err))
}

package task

import (
	"context"
	"fmt"
	"sync"
	"time"

	"coffer/fsm"
	"coffer/fsm/ledger/book"
	"coffer/fsm/ledger/webhook"
	"coffer/fsm/outbox"
	"coffer/http/api/clock"
	"coffer/store"
)

// DeliverFeeds sends the events of ledgers to their webhooks. A webhook has one lane for new events and one for
// retries, so neither waits for the other. A lane has one round under way at a time.
func (c *Courier) DeliverFeeds() Task {
	return Task{Name: "deliver feeds", Work: func(ctx context.Context, lead Lead, retry *Retry) {
		f := feeding{Courier: c, lead: lead, retry: retry, ended: make(chan struct{}, 1)}
		f.slots = make(chan struct{}, lanesMost-slowLanes)
		f.slowSlots = make(chan struct{}, slowLanes)
		f.work(ctx)
	}}
}

// feeding is the work of one leadership.
type feeding struct {
	*Courier
	lead      Lead
	slots     chan struct{} // a round holds one, and lanes get them in turn
	slowSlots chan struct{} // likewise, for the lanes whose receiver was slow last
	ended     chan struct{} // a lane has stopped running
	running   sync.WaitGroup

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
	resumeAt  time.Time

	// Only the running lane uses these.
	outage outage
	isSlow bool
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
		hasNews, next := p.Feed().HasAfter(v, p.Position), p.NextRetryAt(v)
		if !hasNews && next == 0 {
			continue
		}
		if s, _ := outbox.GetSubscription(v, p.Endpoint); s.Stopped(v, now) {
			continue
		}
		if hasNews {
			due[feedLane{endpoint: p.Endpoint}] = p.WokenAt
		}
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
		hasMore, wait, err := f.sendRound(ctx, name, state)
		if err != nil {
			wait = f.failed(ctx, err)
		}
		f.mu.Lock()
		if err == nil {
			f.retry.Succeeded()
		}
		goesOn = err == nil && wait == 0 && hasMore
		state.isRunning = goesOn
		state.resumeAt = time.Now().Add(wait)
		f.mu.Unlock()
	}
	select {
	case f.ended <- struct{}{}:
	default:
	}
}

// sendRound reads, sends and records one round. Until the report is in the log, this leader sends none of its events again.
func (f *feeding) sendRound(ctx context.Context, name feedLane, state *laneState) (hasMore bool, wait time.Duration, err error) {
	slots := f.slots
	if state.isSlow {
		slots = f.slowSlots
	}
	select {
	case slots <- struct{}{}:
		defer func() { <-slots }()
	case <-ctx.Done():
		return false, 0, ctx.Err()
	}
	r := &round{Courier: f.Courier}
	err = f.lead.Read(ctx, fsm.Stale, func(v *store.View) error { return r.load(v, name, f.now(v)) })
	if err != nil {
		return false, 0, err
	}
	report := r.send(ctx, f.lead)
	for len(report.Passes) > 0 && ctx.Err() == nil {
		err := submit(ctx, f.lead, webhook.Record, report)
		if err == nil {
			break
		}
		pause(ctx, f.failed(ctx, err))
	}
	state.isSlow = r.isSlow
	return r.isFull(), state.outage.pauseAfter(ctx, f.lead, r), ctx.Err()
}

func (f *feeding) failed(ctx context.Context, err error) time.Duration {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.retry.Failed(ctx, fmt.Errorf("send the webhooks of ledgers: %w", err))
}

package task

import (
	"context"
	"fmt"
	"sync"
	"time"

	"coffer/fsm"
	"coffer/fsm/outbox"
	"coffer/http/api/clock"
	"coffer/store"
)

// Bounds of what is under way. Each subscription has a lane of its own; those that
// failed last share some, so they never take the place of others.
const (
	lanesMost   = 512
	slowLanes   = 128
	laneLength  = 128 // deliveries of one lane
	laneWorkers = 8
	sentAtOnce  = 8192 // deliveries of all lanes that begin together
	reportMost  = 2048 // attempts recorded by one command
	reportWait  = 10 * time.Millisecond
)

// Deliver sends letters. Whoever answers slowly delays nobody else.
func (c *Courier) Deliver() Task {
	return Task{Name: "deliver", Work: func(ctx context.Context, lead Lead, retry *Retry) {
		d := delivering{sender: sender{c, lead, make(chan report, reportMost)}, retry: retry, lanes: map[store.ID]int{}, slow: map[store.ID]bool{}}
		d.work(ctx)
	}}
}

// delivering is the work of one leadership.
type delivering struct {
	sender
	retry   *Retry
	lanes   map[store.ID]int  // deliveries under way or not yet recorded, by subscription
	slow    map[store.ID]bool // subscriptions that did not answer promptly last
	sending sync.WaitGroup
	resume  time.Time // from which on more may be sent
}

// report is what came of one delivery.
type report struct {
	outbox.Attempt
	subscription store.ID
	parcel       int  // its index in the lane
	unsent       bool // it stays where it is
	slow         bool // the target took longer than promptly
}

func (d *delivering) work(ctx context.Context) {
	defer d.sending.Wait()
	signal, cancel := d.lead.Watch()
	defer cancel()
	for ctx.Err() == nil {
		next, err := d.start(ctx)
		if err != nil {
			next = d.retry.Failed(ctx, fmt.Errorf("webhooks cannot be sent: %w", err))
			d.resume = time.Now().Add(next)
		}
		timer := time.NewTimer(next)
		select {
		case <-ctx.Done():
		case <-timer.C:
		case <-signal:
			if len(d.lanes) > 0 {
				pause(ctx, reportWait)
			} else {
				pause(ctx, min(next, untilBeat()))
			}
		case first := <-d.reports:
			d.record(ctx, first)
		}
		timer.Stop()
	}
}

// start opens lanes for what is due, and says when to look again at the latest.
func (d *delivering) start(ctx context.Context) (next time.Duration, err error) {
	if next = time.Until(d.resume); next > 0 {
		return next, nil
	}
	next = longestWait
	var lanes []lane
	err = d.lead.Read(ctx, fsm.Stale, func(v *store.View) error {
		now, slow, made := store.TimeOf(clock.Now(d.lead)), 0, 0
		most, rest := share(d.pace.look(v), sentAtOnce)
		for id := range d.lanes {
			if d.slow[id] {
				slow++
			}
		}
		for _, s := range outbox.Queues(v) {
			if s.NextAt > now {
				next = min(next, time.Duration(s.NextAt-now)*time.Microsecond)
				break
			}
			if len(d.lanes) >= lanesMost || made >= most {
				break
			}
			if d.lanes[s.ID] > 0 || d.slow[s.ID] && slow >= slowLanes {
				continue
			}
			l, err := d.load(v, s, now, min(laneLength, most-made))
			if err != nil {
				return err
			}
			if len(l.parcels) == 0 {
				continue
			}
			if d.slow[s.ID] {
				slow++
			}
			d.lanes[s.ID] = len(l.parcels)
			lanes, made = append(lanes, l), made+len(l.parcels)
		}
		if pause := rest(made); pause > 0 {
			d.resume, next = time.Now().Add(pause), min(next, pause)
		}
		return nil
	})
	for _, l := range lanes {
		d.sending.Go(func() { l.send(ctx, &d.sender) })
	}
	if err == nil {
		d.retry.Succeeded()
	}
	return next, err
}

// record gathers what came of many attempts and reports it in one command. Until that
// is on the record, nothing of it is sent again by this leader.
func (d *delivering) record(ctx context.Context, first report) {
	list := []report{first}
	for timer := time.After(reportWait); len(list) < reportMost; {
		select {
		case r := <-d.reports:
			list = append(list, r)
			continue
		case <-timer:
		}
		break
	}
	var attempts outbox.Attempts
	for _, r := range list {
		if !r.unsent {
			attempts.List = append(attempts.List, r.Attempt)
		}
	}
	for len(attempts.List) > 0 && ctx.Err() == nil {
		done, err := outbox.RecordAttempts.Submit(d.lead.Caller(ctx), d.lead, attempts)
		if err == nil {
			for _, id := range done.Dead {
				d.Alert("a webhook delivery has failed and will not be retried", "delivery", id)
			}
			break
		}
		pause(ctx, d.retry.Failed(ctx, fmt.Errorf("webhook delivery attempts cannot be recorded yet: %w", err)))
	}
	for _, r := range list {
		if r.slow {
			d.slow[r.subscription] = true
		} else if !r.unsent {
			delete(d.slow, r.subscription)
		}
		if d.lanes[r.subscription]--; d.lanes[r.subscription] == 0 {
			delete(d.lanes, r.subscription)
		}
	}
}

package evm

import (
	"context"
	"sync"
	"time"

	"coffer/fsm"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/store"
)

// Lead is what the rail uses of a node while it leads.
type Lead interface {
	fsm.Proposer
	fsm.Reader
	Caller(ctx context.Context) fsm.Caller
}

// Observer hears of the rail's work.
type Observer struct {
	Alert func(text string, about ...any) // a problem needs a person
	Sent  func(result string)             // of a broadcast: taken, refused or unknown
}

// beat is the shortest time between two looks at the customers. Other leader tasks look on
// the same one, and share the view.
const beat = 50 * time.Millisecond

// leading is the work of one leadership.
type leading struct {
	rail     *Rail
	lead     Lead
	observer Observer
	workers  map[string]*handle
	working  sync.WaitGroup
	sources  sources

	surveyedAt time.Time
}

// handle steers the worker of one customer.
type handle struct {
	mark mark
	wake chan struct{}
	stop context.CancelFunc
}

// mark changes when a customer has work that should not wait for the next poll.
type mark struct {
	rpc, token, hot string
	paused          bool
	pending         int64
	next            store.ID
}

// Work serves each customer on a real chain until the leadership ends. Each has a goroutine
// of its own, so a slow node delays nobody else.
func (r *Rail) Work(ctx context.Context, lead Lead, o Observer) {
	l := &leading{rail: r, lead: lead, observer: o, workers: map[string]*handle{}}
	defer l.working.Wait()
	signal, cancel := r.services.Watch()
	defer cancel()
	for ctx.Err() == nil {
		began := time.Now()
		l.survey(ctx)
		rest := min(20*time.Since(began), time.Second) // many customers must not slow the writer
		await(ctx, time.Minute, signal)
		await(ctx, time.Until(time.Now().Add(rest).Truncate(beat).Add(beat)), nil)
	}
}

// survey starts and wakes workers. A new URL gets a new one, which ends a call that hangs.
func (l *leading) survey(ctx context.Context) {
	l.surveyedAt = time.Now()
	v := l.rail.services.Latest()
	defer v.Close()
	for c := range hotwallet.Customers(v) {
		if c.BuiltIn {
			continue
		}
		switch h, now := l.workers[c.ID], markOf(v, c); {
		case h == nil:
			l.start(ctx, c.ID, now)
		case h.mark.rpc != now.rpc:
			h.stop()
			l.start(ctx, c.ID, now)
		case h.mark != now:
			h.mark = now
			select {
			case h.wake <- struct{}{}:
			default: // it is woken already
			}
		}
	}
}

func (l *leading) start(ctx context.Context, customer string, m mark) {
	ctx, stop := context.WithCancel(ctx)
	h := &handle{mark: m, wake: make(chan struct{}, 1), stop: stop}
	l.workers[customer] = h
	w := newWorker(l.rail, l.lead, l.observer, customer, &l.sources)
	w.due = l.surveyedAt // so that the workers of a new leader share their first round
	l.working.Go(func() { w.work(ctx, h.wake) })
}

func markOf(r store.Reader, c hotwallet.Customer) mark {
	m := mark{rpc: c.Settings.RPC, token: c.Settings.Token, hot: c.Hot, paused: c.Paused(), pending: int64(c.Standing(r).Pending)}
	for _, t := range hotwallet.Unsigned(r, c.ID) {
		m.next = t.ID
		break
	}
	return m
}

func await(ctx context.Context, longest time.Duration, signal <-chan struct{}) {
	select {
	case <-ctx.Done():
	case <-time.After(longest):
	case <-signal:
	}
}

package task

import (
	"cmp"
	"sync"
	"time"

	"coffer/fsm/outbox"
	"coffer/store"
)

// pace lets payments go first. While events come in quickly, few deliveries are made a
// second: what is not told now is told when it is quieter. Nothing is lost meanwhile.
type pace struct {
	mu     sync.Mutex
	events uint64 // at the last look
	looked time.Time
	rate   float64 // events a second
}

const (
	paceWindow  = 200 * time.Millisecond
	quiet       = 10   // events a second that ask for no restraint
	busyMost    = 4000 // deliveries a second beside the first payments, fewer with each more
	busyLeast   = 200  // however many payments there are
	batchesMost = 1000 // deliveries a second that come of batches, however quiet it is
)

// look counts the events that have come since the last look, and returns how many
// deliveries a second may be made now; 0 for as many as can be.
func (p *pace) look(v *store.View) (perSecond int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	events, now := outbox.Length(v)+outbox.Published.Length(v), time.Now()
	if passed := now.Sub(p.looked); passed >= paceWindow {
		p.rate = float64(events-min(p.events, events)) / passed.Seconds()
		if p.looked.IsZero() {
			p.rate = 0
		}
		p.events, p.looked = events, now
	}
	if p.rate <= quiet {
		return 0
	}
	return max(busyLeast, int(busyMost/(1+p.rate/100)))
}

// of is how many deliveries a second may come of the events of a lane now.
func (p *pace) of(v *store.View, lane outbox.Lane) (perSecond int) {
	perSecond = p.look(v)
	if lane == outbox.Batches {
		return min(cmp.Or(perSecond, batchesMost), batchesMost)
	}
	return perSecond
}

// share is how many of at most so many deliveries are made at once, and for how long to
// rest after them.
func share(perSecond, most int) (count int, rest func(made int) time.Duration) {
	if perSecond == 0 {
		return most, func(int) time.Duration { return 0 }
	}
	return min(most, max(1, perSecond/10)), func(made int) time.Duration {
		return time.Duration(made) * time.Second / time.Duration(perSecond)
	}
}

package task

import (
	"context"
	"net/http"
	"slices"
	"time"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/ledger/webhook"
	"coffer/store"
)

// A receiver that takes nothing of a whole round gets a pause of a tenth of the time for which it has taken nothing, within these limits.
const (
	minOutagePause = 2 * time.Second
	maxOutagePause = time.Minute
)

// outage slows a lane down while its receiver takes nothing.
type outage struct {
	since   time.Time
	takenAt store.Time // that of the webhook then
	// probed is an event that the receiver has taken ahead of its turn. So the receiver is up, and only refuses the events before it.
	probed store.Time
}

// pauseAfter returns no pause for a few failures, because they may be due to their events alone. So may many refusals of
// new events, which therefore get the shortest pause, and only while postings need the processor.
func (o *outage) pauseAfter(ctx context.Context, lead Lead, r *round) time.Duration {
	isCutShort := slices.ContainsFunc(r.items, func(item roundItem) bool { return item.unsent })
	if r.ended > 0 || r.failed < laneWorkers && !isCutShort {
		o.since = time.Time{}
		return 0
	}
	reached := r.items[len(r.items)-1].span.Until.At
	hasRefusedNewEvents := reached > r.progress.Position.At
	mayBeUp := hasRefusedNewEvents && !isCutShort && !r.isUnavailable
	if mayBeUp && !r.competesWithPostings(ctx, lead) {
		return 0
	}
	if hasRefusedNewEvents && o.probed <= reached {
		o.probed = r.probe(ctx, lead, reached)
	}
	if hasRefusedNewEvents && o.probed > reached {
		return 0
	}
	if mayBeUp || o.since.IsZero() || o.takenAt != r.progress.TakenAt {
		o.since = time.Now()
		o.takenAt = r.progress.TakenAt
	}
	return min(max(time.Since(o.since)/10, minOutagePause), maxOutagePause)
}

// competesWithPostings reports whether the chain has grown by more than a trickle during the round.
func (r *round) competesWithPostings(ctx context.Context, lead Lead) bool {
	const trickle = 3
	var size uint64
	err := lead.Read(ctx, fsm.Stale, func(v *store.View) error {
		size = ledger.Size(v)
		return nil
	})
	return err != nil || size > r.chainSize+trickle
}

// saysUnavailable reports whether a status is about the receiver, and not about the event.
func saysUnavailable(status int64) bool {
	return status == http.StatusTooManyRequests || status >= http.StatusBadGateway && status <= http.StatusGatewayTimeout
}

// probe sends the newest wanted event, if that lies after a time, and returns its time if the receiver takes it.
// Nothing is recorded, so the event comes again in its turn.
func (r *round) probe(ctx context.Context, lead Lead, after store.Time) store.Time {
	one := &round{Courier: r.Courier, lane: r.lane, visible: r.visible}
	one.lane.parcels = nil
	var at store.Time
	err := lead.Read(ctx, fsm.Stale, func(v *store.View) error {
		one.people = r.Personal.In(v)
		until := book.PositionAt(v, v.Applied().Time)
		for !one.isFull() && len(one.lane.parcels) == 0 {
			at = r.visible.LastBefore(v, until)
			if at <= after {
				break
			}
			span := webhook.Span{After: book.PositionAt(v, at-1), Until: until}
			one.loadPass(v, r.visible, span)
			until = span.After
		}
		return nil
	})
	if err != nil || one.send(ctx, lead).Taken == 0 { // Without the archive there is no probe, and the lane pauses.
		return 0
	}
	return at
}

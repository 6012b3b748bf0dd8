package task

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/ledger/webhook"
	"coffer/fsm/outbox"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/store"
)

// What a builder reads as the last error if an event could not be sent at all.
const (
	reasonNoArchive  = "the event is in an archive file that the server cannot read; ask the operator to check coffer archive list"
	reasonUnwritable = "the server could not build the event's payload; ask the operator to check the server's log"
)

// round is the events that one lane of a ledger's webhook sends together.
type round struct {
	*Courier
	lane      lane
	progress  webhook.Progress // when the round began
	chainSize uint64           // likewise
	visible   book.Feed        // without the events of screening, unless the webhook hears of them
	people    *personal.Reader
	items     []roundItem
	itemOf    []int // the index of each parcel's item
	examined  int
	bytes     int

	ended, failed int // how many events need no further attempt, and how many do
	isSlow        bool
	isUnavailable bool // the receiver has not responded, or has said that it is down
}

// roundItem is one event, together with the unwanted events around it. The items of a pass leave no gap.
type roundItem struct {
	span       webhook.Span
	beginsPass bool
	event      store.Time // zero if the span has no wanted event, or cannot be read
	failure    string
	isGone     bool // the receiver has responded with 410
	unsent     bool
}

func (r *round) isFull() bool {
	return len(r.items) >= laneLength || r.bytes >= toldBytes || r.examined >= readAtOnce
}

// load reads the next events of a lane.
func (r *round) load(v *store.View, name feedLane, now store.Time) error {
	p, exists := webhook.ProgressOf(v, name.endpoint)
	surface, isOn := r.surface(book.Platform)
	if !exists || !isOn {
		return nil
	}
	key, err := r.Personal.Find(v, "")
	if err != nil {
		return err
	}
	s, _ := outbox.GetSubscription(v, p.Endpoint)
	if s.Stopped(v, now) {
		return nil
	}
	r.lane = lane{subscription: s, surface: surface, url: key.Text(s.URL), secrets: s.Secrets(now, key.Text)}
	r.progress = p
	r.chainSize = ledger.Size(v)
	r.visible = p.Feed()
	r.visible.WithScreening = webhook.Wants(&s, book.PartyUpdated) || webhook.Wants(&s, book.ScreeningUpdated)
	r.people = r.Personal.In(v)
	if !name.retries {
		r.loadPass(v, p.Feed(), webhook.Span{After: p.Position, Until: book.End})
		return nil
	}
	for _, retry := range p.Due(v) {
		if retry.NextAt > now || r.isFull() {
			break
		}
		r.loadPass(v, p.Feed(), retry.Span)
	}
	return nil
}

// loadPass adds as much of a span as fits. If the archive cannot be read, all that it covers counts as failed, and so holds up nothing newer.
func (r *round) loadPass(v *store.View, feed book.Feed, span webhook.Span) {
	first := len(r.items)
	reached, err := r.loadEvents(v, feed, span)
	if len(r.items) > first {
		r.items[len(r.items)-1].span.Until = reached
	} else if reached.At > span.After.At {
		r.items = append(r.items, roundItem{span: webhook.Span{After: span.After, Until: reached}})
	}
	if err != nil {
		unread := webhook.Span{After: reached, Until: book.PastArchive(v)}
		if unread.Until.At > span.Until.At {
			unread.Until = span.Until
		}
		if unread.Until.At > reached.At {
			r.items = append(r.items, roundItem{span: unread, failure: reasonNoArchive})
		}
	}
	if len(r.items) > first {
		r.items[first].beginsPass = true
	}
}

// loadEvents returns how far it has read. It fails only for want of the archive.
func (r *round) loadEvents(v *store.View, feed book.Feed, span webhook.Span) (reached book.Position, err error) {
	defer store.CatchArchiveError(&err)
	reached = span.After
	covered := span.After
	for e := range feed.After(v, span.After) {
		if e.At > span.Until.At {
			break
		}
		if r.isFull() {
			return reached, nil
		}
		r.examined++
		reached = reached.Past(&e)
		if webhook.Wants(&r.lane.subscription, e.Type) {
			r.add(v, &e, webhook.Span{After: covered, Until: reached})
			covered = reached
		}
	}
	if span.Until != book.End {
		reached = span.Until
	}
	return reached, nil
}

func (r *round) add(v *store.View, e *book.Event, span webhook.Span) {
	item := roundItem{span: span, event: e.At}
	id := book.EventID(e.At)
	body, err := r.bodyOf(v, e)
	switch {
	case lacksArchive(err):
		item.failure = reasonNoArchive
	case errors.Is(err, secret.ErrDataKey):
		item.failure = reasonUnwritable
	case err != nil:
		item.failure = reasonUnwritable
		r.Alert("the webhook payload of an event could not be built", "event", id, "err", err)
	default:
		item.unsent = true
		r.itemOf = append(r.itemOf, len(r.items))
		r.lane.parcels = append(r.lane.parcels, parcel{Delivery: outbox.Delivery{Letter: id, Type: book.EventNames[e.Type]}, body: string(body)})
		r.bytes += len(body)
	}
	r.items = append(r.items, item)
}

// bodyOf turns a panic into an error, so that one event stops neither the node nor the events after it.
func (r *round) bodyOf(v *store.View, e *book.Event) (body []byte, err error) {
	defer func() {
		switch fault := recover().(type) {
		case nil:
		case store.Corruption:
			panic(fault)
		case error:
			err = fault
		default:
			err = fmt.Errorf("%v", fault)
		}
	}()
	return r.EventBody(v, r.visible, e, r.people)
}

// send makes the attempts, and returns their report.
func (r *round) send(ctx context.Context, lead Lead) webhook.Report {
	s := sender{Courier: r.Courier, lead: lead, reports: make(chan report, len(r.lane.parcels))}
	r.lane.send(ctx, &s)
	close(s.reports)
	for attempt := range s.reports {
		item := &r.items[r.itemOf[attempt.parcel]]
		item.unsent = attempt.unsent
		item.failure = attempt.Error
		r.isSlow = r.isSlow || attempt.slow
		r.isUnavailable = r.isUnavailable || attempt.Silent || saysUnavailable(attempt.Answer)
		item.isGone = attempt.Answer == http.StatusGone
	}
	return r.report()
}

// report covers the items before the first that was not sent. The next round begins with that one.
func (r *round) report() webhook.Report {
	report := webhook.Report{Endpoint: r.lane.subscription.ID, WokenAt: r.progress.WokenAt, JitterPermille: rand.Int64N(outbox.MaxJitterPermille + 1)}
	for _, item := range r.items {
		if item.unsent {
			break
		}
		if item.beginsPass {
			report.Passes = append(report.Passes, webhook.Pass{Span: item.span})
		}
		pass := &report.Passes[len(report.Passes)-1]
		pass.Span.Until = item.span.Until
		if item.failure != "" {
			report.Failure = webhook.Failure{Event: item.event, Reason: item.failure}
		}
		switch {
		case item.isGone:
			r.ended++
		case item.failure != "":
			r.failed++
			pass.Failed = appendSpan(pass.Failed, item.span)
		case item.event != 0:
			r.ended++
			report.Taken++
		}
	}
	return report
}

// appendSpan lengthens the last span if the new one follows it directly.
func appendSpan(spans []webhook.Span, next webhook.Span) []webhook.Span {
	if len(spans) == 0 || spans[len(spans)-1].Until != next.After {
		return append(spans, next)
	}
	spans[len(spans)-1].Until = next.Until
	return spans
}

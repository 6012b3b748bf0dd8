package webhook

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/ledger/book"
	"coffer/fsm/outbox"
	"coffer/store"
)

// Backlog is what a webhook has not got yet.
type Backlog struct {
	Events int64      // within the limits of book.Feed.Count
	Oldest store.Time // zero if none waits
}

// Backlog counts the new events and the retries. It needs no archive.
func (p *Progress) Backlog(r store.Reader) Backlog {
	s, _ := outbox.GetSubscription(r, p.Endpoint)
	wants := func(t book.EventType) bool { return Wants(&s, t) }
	var b Backlog
	b.Events, b.Oldest = p.Feed().Count(r, p.Position, book.End, wants)
	for _, retry := range p.allRetries(r) {
		count, oldest := p.Feed().Count(r, retry.Span.After, retry.Span.Until, wants)
		b.Events += count
		b.Oldest = min(b.Oldest, oldest)
	}
	if b.Events == 0 {
		return Backlog{}
	}
	return b
}

// WithBacklogs adds the backlogs of a ledger's webhooks to its counts of the outbox. It leaves those of other tenants as they are.
func WithBacklogs(r store.Reader, c outbox.Counts) outbox.Counts {
	if c.Endpoints == 0 {
		return c
	}
	for _, s := range outbox.Endpoints(r, c.Tenant) {
		if p, found := ProgressOf(r, s.ID); found {
			c.Waiting += p.Backlog(r).Events
		}
	}
	return c
}

// Failing is the kind of the standing alarm about a webhook that still fails half an hour after its oldest retry first failed.
const Failing = "webhook_failing"

const alarmAfter = 30 * store.Minute

// Alarms returns an alarm for each failing webhook. It is about LEDGER/ID.
func Alarms(r store.Reader) (alarms []fsm.Alarm) {
	for _, p := range All(r) {
		since := p.failingSince(r)
		if since == 0 || p.FailedAt < since.Add(alarmAfter) {
			continue
		}
		s, _ := outbox.GetSubscription(r, p.Endpoint)
		if s.Stopped(r, p.FailedAt) { // It has an alarm of its own, and no retry could end this one.
			continue
		}
		reason := fmt.Sprintf("events could not be delivered to the webhook %s of the ledger %s for half an hour or more", ID(&s), p.Ledger)
		alarms = append(alarms, fsm.Alarm{Kind: Failing, Node: p.Ledger + "/" + ID(&s), Reason: reason, Raised: since})
	}
	return alarms
}

func (p *Progress) failingSince(r store.Reader) store.Time {
	for _, retry := range retries.Scan(r, p.Endpoint, nil) {
		if retry.FirstFailedAt != 0 {
			return retry.FirstFailedAt
		}
	}
	return 0
}

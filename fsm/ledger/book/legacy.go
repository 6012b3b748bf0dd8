package book

import (
	"coffer/fsm"
	"coffer/fsm/outbox"
	"coffer/store"
)

// Published is the kind of the outbox event that carries an Event to the webhooks of a ledger before version 5. The
// outbox event holds only the attribute "at", which is the time by which Feed.At finds the Event.
const Published = "book.event"

// publish queues an event in the outbox for the webhooks of its ledger. From version 5 on it does nothing, because
// webhooks read the Feed instead.
func publish(ctx *fsm.Context, name string, at store.Time) {
	if ctx.Version >= 5 || outbox.CountsOf(ctx, name).Endpoints == 0 {
		return
	}
	outbox.Publish(ctx, outbox.Event{Kind: Published, Tenant: name, Facts: []fsm.Detail{fsm.Number("at", int64(at))}})
}

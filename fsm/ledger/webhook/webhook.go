// Package webhook keeps how far each webhook of a ledger has come in the ledger's feed. Its address, secret
// and types are those of an endpoint of package outbox.
//
// Every event up to a webhook's position has been tried once. Those that failed lie in a Retry, which is
// a span of the feed, so an outage takes one row however long it lasts. No event is given up.
// The leader sends new events and retries independently, and reports both with Record.
//
// A webhook stops when its key ends, and keeps its position until HandOver gives it another key.
package webhook

import (
	"iter"
	"strconv"
	"strings"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/outbox"
	"coffer/store"
)

// Since is the state-machine version from which webhooks read the feed. Until then the outbox queues their events.
const Since = 5

// Prefix begins the id of a webhook, which ends with the number of its endpoint.
const Prefix = "whk_"

// Progress is the state of one webhook.
type Progress struct {
	Endpoint store.ID      `cbor:"1,keyasint"`
	Ledger   string        `cbor:"2,keyasint"`
	Position book.Position `cbor:"3,keyasint"`
	Retries  int64         `cbor:"4,keyasint,omitempty"` // how many rows
	TakenAt  store.Time    `cbor:"5,keyasint,omitempty"` // when the receiver last took an event
	Failure  Failure       `cbor:"6,keyasint,omitempty"` // the last one, which stays after a success
	FailedAt store.Time    `cbor:"7,keyasint,omitempty"`
	// WokenAt is when there was last a reason to think that the receiver works again. The leader then ends its pauses.
	WokenAt store.Time `cbor:"8,keyasint,omitempty"`
	// ResentAt is when Resend last asked for events that may have been under way. A round that began earlier does not count.
	ResentAt store.Time `cbor:"9,keyasint,omitempty"`
}

// Failure is one attempt that the receiver did not take.
type Failure struct {
	Event  store.Time `cbor:"1,keyasint,omitempty"` // zero if the feed could not be read
	Reason string     `cbor:"2,keyasint,omitempty"` // it never has the address or the body of the response
}

var progress = store.NewTable("webhook.progress", func(p *Progress) store.ID { return p.Endpoint }).Since(Since)

// Module returns the tables, commands, listeners and invariants of this domain, for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name:       "webhook",
		Tables:     fsm.Tables{Unbound: []store.Shape{progress, retries}},
		Commands:   []fsm.Handler{fsm.Handle(Record, record), fsm.Handle(Resend, resend), fsm.Handle(HandOver, handOver), fsm.Handle(Remove, remove)},
		Listens:    []fsm.Listener{outbox.EndpointChanged.Listen(onEndpointChanged), fsm.Finalized.Listen(onFinalized)},
		Invariants: []fsm.Invariant{{Name: "the retries of a webhook lie apart, before its position", Check: checkRetries}},
	}
}

// ID returns the id by which clients know a webhook.
func ID(s *outbox.Subscription) string { return Prefix + strconv.FormatUint(s.Number, 10) }

// NumberOf returns the number of the endpoint that an id names. A malformed id yields 0, which no webhook has.
func NumberOf(id string) uint64 {
	number, _ := strconv.ParseUint(strings.TrimPrefix(id, Prefix), 10, 64)
	return number
}

// All iterates over the webhooks of all ledgers.
func All(r store.Reader) iter.Seq2[store.Cursor, Progress] { return progress.Scan(r, store.All{}, nil) }

// ProgressOf returns the state of an endpoint. There is none before the version Since, or after a removal.
func ProgressOf(r store.Reader, endpoint store.ID) (Progress, bool) { return progress.Get(r, endpoint) }

// Feed returns all events of the webhook's ledger. Wants says which of them are sent.
func (p *Progress) Feed() book.Feed {
	return book.Feed{Ledger: book.Ledger{Name: p.Ledger, API: book.Platform}, WithScreening: true}
}

// Wants reports whether a webhook gets a type of event. No filter hides a restore, because it takes back events of every type.
func Wants(s *outbox.Subscription, t book.EventType) bool {
	return t == book.LedgerRestored || s.Wants(book.EventNames[t])
}

func onEndpointChanged(ctx *fsm.Context, s *outbox.Subscription) error {
	if legacyDeliversThroughOutbox(ctx) || s.Surface != book.Platform {
		return nil
	}
	p, exists := progress.Get(ctx, s.ID)
	switch {
	case s.RevokedAt != 0:
		for _, retry := range p.allRetries(ctx) {
			p.removeRetry(ctx, retry)
		}
		progress.Delete(ctx, s.ID)
	case exists:
		p.wake(ctx, p.allRetries(ctx))
		progress.Put(ctx, p)
	default:
		begin(ctx, s)
	}
	return nil
}

func begin(ctx *fsm.Context, s *outbox.Subscription) {
	now := book.Position{At: ctx.Tick(), Height: ledger.Size(ctx)}
	progress.Put(ctx, Progress{Endpoint: s.ID, Ledger: s.Tenant, Position: now, TakenAt: s.TakenAt})
}

package book

import (
	"iter"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/store"
)

// EventType says what has happened. The numbers are stored.
type EventType uint8

// The types of events.
const (
	TransactionCreated EventType = iota
	AccountCreated
	AccountUpdated
	HoldCreated
	HoldCaptured // also in part
	HoldReleased
	HoldExpired
)

// EventNames are the names of the types for clients.
var EventNames = [...]string{"transaction.created", "account.created", "account.updated", "hold.created", "hold.captured", "hold.released", "hold.expired"}

// Event is one change of a ledger. That of a transaction also keeps what its entry does not hold.
type Event struct {
	Ledger  string     `cbor:"1,keyasint"`
	At      store.Time `cbor:"2,keyasint"` // no other event has it; of a transaction it is that of the entry
	Type    EventType  `cbor:"3,keyasint,omitempty"`
	Height  uint64     `cbor:"4,keyasint,omitempty"` // of a transaction, also of a capture's
	Subject store.ID   `cbor:"5,keyasint,omitempty"` // an account or a hold

	Splits     []split         `cbor:"6,keyasint,omitempty"` // none for a single posting
	Balances   []ledger.Amount `cbor:"7,keyasint,omitempty"` // afterwards, by leg
	Texts      Texts           `cbor:"8,keyasint,omitempty"`
	ReversedBy uint64          `cbor:"9,keyasint,omitempty"` // height

	Taken  ledger.Amount     `cbor:"10,keyasint,omitempty"` // of the hold afterwards, as Status
	Status ledger.HoldStatus `cbor:"11,keyasint,omitempty"`
}

// split is a posting between two legs of an entry.
type split struct {
	Debit  uint64        `cbor:"1,keyasint,omitempty"`
	Credit uint64        `cbor:"2,keyasint,omitempty"`
	Amount ledger.Amount `cbor:"3,keyasint"`
}

type eventKey = store.Pair[store.Text, store.Time]

var events = store.NewTable("book.events", func(e *Event) eventKey { return store.PairOf(store.Text(e.Ledger), e.At) }).Since(2)

// Published is the kind of the outbox's event for each Event of a ledger that has webhooks. Its
// fact "at" finds the Event.
const Published = "book.event"

func record(ctx *fsm.Context, e Event) {
	events.Put(ctx, e)
	if outbox.CountsOf(ctx, e.Ledger).Endpoints > 0 {
		outbox.Publish(ctx, outbox.Event{Kind: Published, Tenant: e.Ledger, Facts: []fsm.Detail{fsm.Number("at", int64(e.At))}})
	}
}

// EventAt returns the event that a ledger has at a time.
func EventAt(r store.Reader, name string, at store.Time) (Event, bool) {
	return events.Get(r, store.PairOf(store.Text(name), at))
}

// Events visits the events of a ledger after a time, in the order in which they happened. Those of
// a built-in ledger are its transactions, which needs ledger.Ready.
func Events(r store.Reader, l Ledger, after store.Time) iter.Seq[Event] {
	return func(yield func(Event) bool) {
		if !l.BuiltIn() {
			for _, e := range events.Scan(r, store.Text(l.Name), store.CursorBefore(after)) {
				if !yield(e) {
					return
				}
			}
			return
		}
		for at := range ledger.Journal(r, l.Name, ledger.Position{Day: ledger.CalendarOf(r).DayAt(after), Height: ledger.HeightAfter(r, after) - 1}, ledger.LastDay) {
			if f := ledger.FactAt(r, at.Height-1); !f.Erased && !yield(Event{Ledger: l.Name, At: store.Time(f.Entry.Time), Height: at.Height}) {
				return
			}
		}
	}
}

// Hold returns the hold of an event as that has left it.
func (e *Event) Hold(r store.Reader) ledger.Hold {
	h, _ := ledger.HoldOf(r, e.Subject)
	h.Taken, h.Status = e.Taken, e.Status
	return h
}

// EraseTexts destroys description and metadata of the entry at an index, and tells that it is a
// transaction of a ledger of this API. Nothing else of such an entry is personal, and statements need it.
func EraseTexts(ctx *fsm.Context, index uint64) bool {
	f := ledger.FactAt(ctx, index)
	e, own := eventOf(ctx, &f)
	if own {
		for _, tag := range e.Texts.Tags {
			transactionTags.Delete(ctx, (&transactionTag{tag, f.Day(ctx), e.Height}).key())
		}
		e.Texts = Texts{}
		events.Put(ctx, e)
	}
	return own
}

// eventOf returns the event of an entry that is a transaction between named accounts.
func eventOf(r store.Reader, f *ledger.Fact) (Event, bool) {
	if len(f.Legs) == 0 || !ledger.IsOwn(f.Legs[0].Account) {
		return Event{}, false
	}
	a, _ := ledger.Get(r, f.Legs[0].Account)
	return EventAt(r, a.Tenant, store.Time(f.Entry.Time))
}

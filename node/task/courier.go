package task

import (
	"net/http"

	"coffer/fsm/ledger/book"
	"coffer/fsm/outbox"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/store"
)

// Courier brings events to those who have subscribed to them. Tell makes letters of
// events, Deliver sends them.
type Courier struct {
	Surfaces func() []*api.Surface // those that are on
	Personal *personal.Keys
	Client   *http.Client // which checks where letters go
	// LedgerClient, if it is set, takes the place of Client for the webhooks of ledgers.
	LedgerClient *http.Client
	// EventBody returns the JSON of a ledger's event, for a reader of the feed.
	EventBody func(v *store.View, feed book.Feed, e *book.Event, people *personal.Reader) ([]byte, error)
	// Alert tells the operator of what needs a person.
	Alert func(text string, about ...any)
	// Attempted hears of each attempt.
	Attempted func(Sent)
	// Lag hears how many events a lane has before it; may be nil.
	Lag func(lane outbox.Lane, events uint64)

	pace pace
}

// Sent is one attempt to deliver.
type Sent struct {
	Type, URL, Body string
	Failure         string // empty if it was taken
}

// surface returns one that is on.
func (c *Courier) surface(name string) (*api.Surface, bool) {
	for _, s := range c.Surfaces() {
		if s.Name == name {
			return s, true
		}
	}
	return nil, false
}

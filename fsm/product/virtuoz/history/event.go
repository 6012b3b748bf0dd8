// Package history keeps what has happened to objects, for good: one journal from which
// exports, event streams and mails are read. The events of one object are numbered and
// linked, so a record needs no index.
package history

import (
	"bytes"

	"coffer/fsm"
	"coffer/store"
)

// Event is one thing that has happened to an object. It holds no personal data in clear.
type Event struct {
	Kind   Kind     `cbor:"1,keyasint"`
	Object store.ID `cbor:"2,keyasint"` // of the aggregate that the kind names
	// Status is that after the event; that of the case or session in their events.
	Status   string       `cbor:"3,keyasint,omitempty"`
	Owner    store.ID     `cbor:"4,keyasint,omitempty"` // the user concerned, who may hear nothing of it
	Other    store.ID     `cbor:"5,keyasint,omitempty"` // the second party
	Amount   int64        `cbor:"6,keyasint,omitempty"` // of the object, in minor units
	Currency string       `cbor:"7,keyasint,omitempty"`
	Height   uint64       `cbor:"8,keyasint,omitempty"` // of the chain entry, where money moved
	Facts    []fsm.Detail `cbor:"9,keyasint,omitempty"` // for all who hear of it; numbers beside a Currency are money

	// The others are set by Record.
	Sequence  uint64        `cbor:"10,keyasint"`           // among the events of the object, from 1
	Before    uint64        `cbor:"11,keyasint,omitempty"` // number + 1 of the object's event before
	At        store.Time    `cbor:"12,keyasint"`
	ActorKind fsm.ActorKind `cbor:"13,keyasint,omitempty"`
	Actor     store.ID      `cbor:"14,keyasint,omitempty"`
}

// Fact returns the fact of a name, or an empty one.
func (e *Event) Fact(name string) fsm.Detail {
	for _, f := range e.Facts {
		if f.Name == name {
			return f
		}
	}
	return fsm.Detail{}
}

var events = store.NewJournal[Event]("history.events")

// Length is the number of all events so far.
func Length(r store.Reader) uint64 { return events.Length(r) }

// At returns the event of a number below Length.
func At(r store.Reader, number uint64) Event { return events.At(r, number) }

// Mentions tells without decoding an event whether it may concern a user.
func Mentions(r store.Reader, number uint64, user store.ID) bool {
	return bytes.Contains(events.Get(r, number), []byte(user))
}

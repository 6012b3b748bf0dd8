// Package outbox queues what the world outside should hear of: one event per
// command, in the same batch as its effect. Webhooks, mails, notifications and
// event streams are derived from these rows; none of them can lose one.
package outbox

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Event says that something happened. It points at the chain entries that hold
// the facts instead of repeating them.
type Event struct {
	ID     store.ID     `cbor:"1,keyasint"`
	Kind   string       `cbor:"2,keyasint"` // "wallet.transferred"
	At     store.Time   `cbor:"3,keyasint"`
	First  uint64       `cbor:"4,keyasint,omitempty"` // height of the first chain entry, 0 for none
	Count  uint64       `cbor:"5,keyasint,omitempty"` // chain entries
	Users  []store.ID   `cbor:"6,keyasint,omitempty"` // whom it concerns, at most MaxUsers
	Facts  []fsm.Detail `cbor:"7,keyasint,omitempty"` // what no chain entry says
	Tenant string       `cbor:"8,keyasint,omitempty"` // whom it concerns where no user is named
}

// TenantIn is the tenant whom an event concerns; it is empty where nothing says so.
func (e *Event) TenantIn(r store.Reader) string {
	if len(e.Users) == 0 {
		return e.Tenant
	}
	return identity.TenantOf(r, e.Users[0])
}

// Text returns a fact in words, "" without one.
func (e *Event) Text(name string) string {
	for _, f := range e.Facts {
		if f.Name == name {
			return f.Text
		}
	}
	return ""
}

// Number returns a fact that is a number; false without one.
func (e *Event) Number(name string) (int64, bool) {
	for _, f := range e.Facts {
		if f.Name == name {
			return f.Number, true
		}
	}
	return 0, false
}

// MaxUsers bounds the users one event names.
const MaxUsers = 256

var events = store.NewJournal[Event]("outbox.events")

// EventsHistory lets the events that subscribers have been told move to the archive.
var EventsHistory = events.History(func(e *Event) store.Time { return e.At }).UpTo(func(r store.Reader) uint64 {
	return min(Told(r, Singles).Event, Told(r, Batches).Event)
})

// Emit queues an event; id and time are added here.
func Emit(ctx *fsm.Context, e Event) {
	e.ID, e.At = ctx.NewID("evt"), ctx.Now
	e.Users = e.Users[:min(len(e.Users), MaxUsers)]
	events.Add(ctx, e)
}

// Length is the number of events queued so far.
func Length(r store.Reader) uint64 { return events.Length(r) }

// At returns the event of a number below Length.
func At(r store.Reader, number uint64) Event { return events.At(r, number) }

package ticket

import (
	"coffer/fsm"
	"coffer/store"
)

// Kind is what an entry of a thread is.
type Kind string

// Both sides read comments; notes and links are internal.
const (
	Comment Kind = "comment"
	Note    Kind = "note"
	Link    Kind = "link"
)

// Entry is one part of a thread. It never changes.
type Entry struct {
	Ticket store.ID   `cbor:"1,keyasint"`
	Place  uint64     `cbor:"2,keyasint"` // from 0
	Kind   Kind       `cbor:"3,keyasint"`
	Author store.ID   `cbor:"4,keyasint"`
	At     store.Time `cbor:"5,keyasint"`
	Text   string     `cbor:"6,keyasint,omitempty"` // encrypted; of a link its label
	Type   string     `cbor:"7,keyasint,omitempty"` // of the object that a link names
	Object store.ID   `cbor:"8,keyasint,omitempty"`
}

var entries = store.NewTable("ticket.entries", func(e *Entry) store.Pair[store.ID, store.Uint64] {
	return store.PairOf(e.Ticket, store.Uint64(e.Place))
})

// MaxEntries is how many entries each side may write, so that neither can silence the other.
const MaxEntries = 100

// ErrFull refuses one entry more than MaxEntries.
var ErrFull = fsm.Reject(fsm.Conflict, "ticket_full")

// Thread returns the entries from a place on, oldest first.
func (t *Ticket) Thread(r store.Reader, from uint64) (thread []Entry) {
	for place := from; place < t.Entries; place++ {
		e, _ := entries.Get(r, store.PairOf(t.ID, store.Uint64(place)))
		thread = append(thread, e)
	}
	return thread
}

// Hides tells that an entry is kept from a reader. Staff who ask for help do not learn
// what their colleagues note.
func (t *Ticket) Hides(e Entry, reader store.ID) bool {
	return e.Kind != Comment && reader == t.Requester && reader != e.Author
}

// add appends an entry of the actor that leads to a status. A full ticket can still be solved.
func (t *Ticket) add(ctx *fsm.Context, e Entry, next Status) error {
	e.Ticket, e.Place, e.Author, e.At = t.ID, t.Entries, store.ID(ctx.Actor.ID), ctx.Now
	written := t.Entries - t.Questions
	if e.Author == t.Requester {
		written = t.Questions
		t.Questions++
	}
	if solves := next == Solved && t.Status != Solved; written >= MaxEntries && !solves {
		return ErrFull.With(fsm.Number("limit", MaxEntries))
	}
	entries.Put(ctx, e)
	t.Entries++
	t.enter(next, ctx.Now)
	return nil
}

// Addition is what all commands that extend a thread take.
type Addition struct {
	Ticket store.ID `cbor:"1,keyasint"`
	Text   string   `cbor:"2,keyasint,omitempty"` // encrypted
	Seen   uint64   `cbor:"3,keyasint,omitempty"` // entries that the caller has read
}

// Extended is a ticket after a command. Results are remembered, so it repeats no entry
// that the caller has seen.
type Extended struct {
	Ticket Ticket  `cbor:"1,keyasint"`
	Unseen []Entry `cbor:"2,keyasint"`
}

func (t *Ticket) save(ctx *fsm.Context, seen uint64) Extended {
	tickets.Put(ctx, *t)
	return Extended{*t, t.Thread(ctx, seen)}
}

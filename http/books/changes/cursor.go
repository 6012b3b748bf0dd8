package changes

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"iter"

	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/http/api"
	"coffer/store"
)

// cursor names the last event that a reader has. Exports keep cursors for good, so every later release must read this format.
type cursor struct {
	time   store.Time
	height uint64  // of the last new transaction up to that event
	digest [8]byte // tells the event from another at the same time, in another history
}

const cursorBytes = 24

func (c cursor) String() string {
	raw := binary.BigEndian.AppendUint64(nil, uint64(c.time))
	raw = binary.BigEndian.AppendUint64(raw, c.height)
	return base64.RawURLEncoding.EncodeToString(append(raw, c.digest[:]...))
}

// resume returns the cursor that a text stands for, if the ledger has its event. An empty text is the beginning.
func resume(v *store.View, l book.Ledger, text string) (cursor, error) {
	if text == "" {
		return cursor{time: max(0, l.CreatedAt-1)}, nil
	}
	raw, err := base64.RawURLEncoding.DecodeString(text)
	if err != nil || len(raw) != cursorBytes || raw[0] >= 1<<6 {
		return cursor{}, api.Invalid("after", "must be the cursor of a page of this list")
	}
	c := cursor{time: store.Time(binary.BigEndian.Uint64(raw)), height: binary.BigEndian.Uint64(raw[8:]), digest: [8]byte(raw[16:])}
	e, found := c.event(v, l)
	if !found || digestOf(v, &e) != c.digest {
		return cursor{}, ErrDiverged
	}
	return c, nil
}

func (c cursor) event(v *store.View, l book.Ledger) (book.Event, bool) {
	if !l.BuiltIn() {
		return book.EventAt(v, l.Name, c.time)
	}
	return book.Event{Ledger: l.Name, At: c.time, Height: c.height}, c.height > 0 && c.height <= ledger.Size(v)
}

// digestOf covers only what neither an erasure nor a new data key changes.
func digestOf(v *store.View, e *book.Event) [8]byte {
	entry := ""
	if e.Type == book.TransactionCreated {
		entry = ledger.FactAt(v, e.Height-1).ID
	}
	sum := sha256.Sum256(fmt.Appendf(nil, "%s %d %d %d %s %s", e.Ledger, e.At, e.Type, e.Height, e.Subject, entry))
	return [8]byte(sum[:8])
}

func (c *cursor) advance(e *book.Event) {
	c.time = e.At
	if e.Type == book.TransactionCreated {
		c.height = e.Height
	}
}

// eventsAfter is like book.Events, but for a built-in ledger it also has the erased entries, because they have moved money.
func (c cursor) eventsAfter(v *store.View, l book.Ledger) iter.Seq[book.Event] {
	if !l.BuiltIn() {
		return book.Events(v, l, c.time)
	}
	return func(yield func(book.Event) bool) {
		after := ledger.Position{Day: ledger.CalendarOf(v).DayAt(c.time), Height: c.height}
		for at := range ledger.Journal(v, l.Name, after, ledger.LastDay) {
			booked := store.Time(ledger.FactAt(v, at.Height-1).Entry.Time)
			if !yield(book.Event{Ledger: l.Name, At: booked, Height: at.Height}) {
				return
			}
		}
	}
}

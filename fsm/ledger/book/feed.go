package book

import (
	"iter"
	"math"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/ledgerchain"
	"coffer/store"
)

// Feed is the history of one ledger. The list of events, the list of changes and webhooks all read it.
// A built-in ledger has only its transactions and their erasures, and reading them requires Ledger.Ready.
type Feed struct {
	Ledger Ledger
	// WithScreening adds the events of parties and screenings, which are for keys with the scope Screen.
	WithScreening bool
}

// Position is a place between two events of a feed. Continuing from a position reads no earlier entry, so it does not
// need the archive for those. In a ledger that is not built in, positions can be compared by At alone.
type Position struct {
	At     store.Time `cbor:"1,keyasint,omitempty"` // the events up to this time lie before the position
	Height uint64     `cbor:"2,keyasint,omitempty"` // and so do the transactions up to this height
}

// End is the position after all events, including future ones.
var End = Position{At: math.MaxInt64, Height: math.MaxInt64}

// ErrDiverged rejects the id or the cursor of an event that the ledger does not have. Either the event was lost in a
// restore, or it belongs to another ledger.
var ErrDiverged = fsm.Reject(fsm.Conflict, "history_diverged")

// PositionAt returns the position after all events up to and including the given time. For an old time it has to read the
// archive.
func PositionAt(r store.Reader, at store.Time) Position {
	return Position{At: at, Height: ledger.HeightAfter(r, at) - 1}
}

// PastArchive returns the position before the first entry that is not archived.
func PastArchive(v *store.View) Position {
	first := ledgerchain.Journal().First(v)
	if first == ledger.Size(v) {
		return Position{At: v.Applied().Time, Height: first}
	}
	return Position{At: timeOfEntry(v, first+1) - 1, Height: first}
}

// Past returns the position after the event e, which must be the first event after p.
func (p Position) Past(e *Event) Position {
	p.At = e.At
	if e.Type == TransactionCreated {
		p.Height = e.Height
	}
	return p
}

// After iterates over the events after a position, oldest first.
func (f Feed) After(r store.Reader, p Position) iter.Seq[Event] {
	return func(yield func(Event) bool) {
		next, more := f.nextStored(r, p.At)
		yieldStoredBefore := func(at store.Time) bool {
			for ; more && next.At < at; next, more = f.nextStored(r, next.At) {
				if !yield(next) {
					return false
				}
			}
			return true
		}
		for height := range f.heights(r, p) {
			e := Event{Ledger: f.Ledger.Name, At: timeOfEntry(r, height), Height: height}
			if !yieldStoredBefore(e.At) || !yield(e) {
				return
			}
		}
		yieldStoredBefore(End.At)
	}
}

// StoredAfter iterates over the events after a time that are not new transactions. It needs no archive.
func (f Feed) StoredAfter(r store.Reader, at store.Time) iter.Seq[Event] {
	return func(yield func(Event) bool) {
		e, found := f.nextStored(r, at)
		for found && yield(e) {
			e, found = f.nextStored(r, e.At)
		}
	}
}

// At returns the event with exactly the given time.
func (f Feed) At(r store.Reader, at store.Time) (Event, bool) {
	if e, found := f.nextStored(r, at-1); found && e.At == at {
		return e, true
	}
	for e := range f.After(r, PositionAt(r, at-1)) {
		return e, e.At == at
	}
	return Event{}, false
}

// HasAfter reports whether an event follows a position. It needs no archive.
func (f Feed) HasAfter(r store.Reader, p Position) bool {
	for range f.heights(r, p) {
		return true
	}
	_, found := f.nextStored(r, p.At)
	return found
}

// LastBefore returns the time of the last event before a position, or zero if there is none. It must not be used for a
// built-in ledger, whose transactions it does not find.
func (f Feed) LastBefore(r store.Reader, p Position) (at store.Time) {
	name := store.Text(f.Ledger.Name)
	for _, e := range events.ScanIn(store.Descending, r, name, store.CursorBefore(p.At+1)) {
		at = e.At
		break
	}
	if f.WithScreening {
		for _, e := range screeningEvents.ScanIn(store.Descending, r, name, store.CursorBefore(p.At+1)) {
			at = max(at, e.At)
			break
		}
	}
	for _, marked := range pages.ScanIn(store.Descending, r, name, store.CursorBefore(store.Uint64(p.Height/pageHeights+1))) {
		first := marked.Number * pageHeights
		for height := min(p.Height, first+pageHeights-1); height >= max(first, 1); height-- {
			if marked.has(height) {
				return max(at, timeOfEntry(r, height))
			}
		}
	}
	return at
}

// Count stops counting at these limits, so that it stays fast however large the backlog of events is.
const (
	maxCountedTransactions = 10_000_000
	maxCountedOthers       = 10_000
)

// Count returns how many events of the wanted types lie between two positions, and the time of the oldest of them. That
// time is End.At if there is no such event. Count does not read the archive: if the oldest transaction is archived, it
// uses after.At as that transaction's time.
func (f Feed) Count(r store.Reader, after, until Position, wants func(EventType) bool) (count int64, oldest store.Time) {
	oldest = End.At
	wantsTransactions := wants(TransactionCreated)
	for height := range f.heights(r, after) {
		if !wantsTransactions || height > until.Height || count == maxCountedTransactions {
			break
		}
		switch {
		case count > 0:
		case ledger.ArchivedAt(r, height):
			oldest = after.At
		default:
			oldest = timeOfEntry(r, height)
		}
		count++
	}
	at := after.At
	for range maxCountedOthers {
		e, found := f.nextStored(r, at)
		if !found || e.At > until.At {
			break
		}
		at = e.At
		if wants(e.Type) {
			count++
			oldest = min(oldest, at)
		}
	}
	return count, oldest
}

// heights iterates over the heights of the ledger's transactions after a position. For a built-in ledger it includes
// erased transactions.
func (f Feed) heights(r store.Reader, p Position) iter.Seq[uint64] {
	if !f.Ledger.BuiltIn() {
		return heightsOf(r, f.Ledger.Name, p.Height)
	}
	return func(yield func(uint64) bool) {
		after := ledger.Position{Day: ledger.CalendarOf(r).DayAt(p.At), Height: p.Height}
		for at := range ledger.Journal(r, f.Ledger.Name, after, ledger.LastDay) {
			if !yield(at.Height) {
				return
			}
		}
	}
}

// nextStored returns the first event after a time that is not a new transaction.
func (f Feed) nextStored(r store.Reader, after store.Time) (next Event, found bool) {
	name := store.Text(f.Ledger.Name)
	for _, next = range events.Scan(r, name, store.CursorBefore(after)) {
		found = true
		break
	}
	if !f.WithScreening {
		return next, found
	}
	for _, e := range screeningEvents.Scan(r, name, store.CursorBefore(after)) {
		if !found || e.At < next.At {
			return e, true
		}
		break
	}
	return next, found
}

func timeOfEntry(r store.Reader, height uint64) store.Time {
	entry, _ := ledgerchain.EntryAt(r, height-1)
	return store.Time(entry.Time)
}

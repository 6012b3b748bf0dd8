package book

import (
	"iter"
	"math"

	"coffer/fsm"
	"coffer/fsm/screening"
	"coffer/store"
)

// Screened is how a party or a screening stands.
type Screened struct {
	Standing screening.Standing `cbor:"1,keyasint,omitempty"`
	Set      uint64             `cbor:"2,keyasint"` // of its last check, or zero while it waits for one
}

// Unchecked is how a subject stands that waits for a check and has no case. Its money stands still, so it is not clear.
var Unchecked = Screened{Standing: screening.Review}

// ScreenedOf returns how a party or a screening stands now.
func ScreenedOf(r store.Reader, subject store.ID) Screened {
	s, found := screening.SubjectOf(r, subject)
	switch {
	case !found, s.Due != 0 && s.Standing == screening.Clear:
		return Unchecked
	case s.Due != 0:
		return Screened{Standing: s.Standing}
	case s.Ref.Kind == screening.Party: // A round writes nothing to the parties in which it finds nothing new.
		return Screened{Standing: s.Standing, Set: max(s.Basis.Set, screening.StateOf(r).Finished.Basis.Set)}
	}
	return Screened{Standing: s.Standing, Set: s.Basis.Set}
}

// screeningEvents stand apart from the other events, so that no page or cursor of those shows a trace of them.
var screeningEvents = store.NewTable("book.screening_events", (*Event).key).Since(screening.Since)

// screened lets the accounts of a party follow a check or a decision, and tells the ledger's program. It also tells
// of a check without a hit, because the program may have been answered Unchecked.
func screened(ctx *fsm.Context, c *screening.Change) error {
	e := Event{Ledger: c.Ref.Tenant, Subject: c.Ref.ID}
	switch c.Ref.Kind {
	case screening.Party:
		p, _ := PartyOf(ctx, c.Ref.ID)
		followParties(ctx, p.Accounts)
		e.Type = PartyUpdated
	case screening.Payment:
		e.Type = ScreeningUpdated
	default:
		return nil
	}
	e.At = ctx.Tick()
	e.Screened = new(ScreenedOf(ctx, c.Ref.ID))
	screeningEvents.Put(ctx, e)
	publish(ctx, e.Ledger, e.At)
	return nil
}

func nextScreeningEvent(r store.Reader, name string, after store.Time) (Event, bool) {
	for _, e := range screeningEvents.Scan(r, store.Text(name), store.CursorBefore(after)) {
		return e, true
	}
	return Event{}, false
}

// EventsWithScreening is Events with those of parties and screenings, for keys with the scope Screen.
func EventsWithScreening(r store.Reader, l Ledger, after store.Time) iter.Seq[Event] {
	return func(yield func(Event) bool) {
		next, more := nextScreeningEvent(r, l.Name, after)
		screenedBefore := func(at store.Time) bool {
			for ; more && next.At < at; next, more = nextScreeningEvent(r, l.Name, next.At) {
				if !yield(next) {
					return false
				}
			}
			return true
		}
		for e := range Events(r, l, after) {
			if !screenedBefore(e.At) || !yield(e) {
				return
			}
		}
		screenedBefore(math.MaxInt64)
	}
}

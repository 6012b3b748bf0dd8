package reputation

import (
	"iter"
	"math"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/outbox"
	"coffer/fsm/settings"
	"coffer/store"
)

// Event is one change of a score. Events are never changed or removed.
type Event struct {
	ID     store.ID     `cbor:"1,keyasint"`
	User   store.ID     `cbor:"2,keyasint"`
	Kind   string       `cbor:"3,keyasint"`
	Source string       `cbor:"4,keyasint"`
	Weight int64        `cbor:"5,keyasint"`
	Meta   string       `cbor:"6,keyasint,omitempty"` // a JSON object, as given
	At     store.Time   `cbor:"7,keyasint"`
	Facts  []fsm.Detail `cbor:"8,keyasint,omitempty"` // of platform events: ids of the chain entry
	Before uint64       `cbor:"9,keyasint,omitempty"` // number + 1 of the user's event before
	Score  int64        `cbor:"10,keyasint"`          // of the user after it
	Tenant string       `cbor:"11,keyasint"`          // whose world the user lives in
	Number int64        `cbor:"12,keyasint"`          // among the events of the tenant, from 1
}

var events = store.NewJournal[Event]("reputation.events")

// EventsHistory lets the events that are in the sums of their days move to the archive.
var EventsHistory = events.History(func(e *Event) store.Time { return e.At }).UpTo(Closed)

// Added is what one event did to a score.
type Added struct {
	Event    store.ID   `cbor:"1,keyasint"`
	Score    int64      `cbor:"2,keyasint"`
	Previous Rank       `cbor:"3,keyasint"`
	Rank     Rank       `cbor:"4,keyasint"`
	At       store.Time `cbor:"5,keyasint"`
}

// Add changes the score of a tenant's user within any command. A change of rank is an event
// of its own for the outside.
func Add(ctx *fsm.Context, e Event) Added {
	s := Of(ctx, e.Tenant, e.User)
	e.ID, e.At, e.Before = ctx.NewID("evt"), ctx.Now, s.Last
	steps := settings.RankLadder.Of(ctx)
	added := Added{Event: e.ID, Previous: rankIn(steps, s.Score), At: ctx.Now}

	e.Number = addTotals(ctx, e.Tenant, e.Weight, s.Events == 0)
	e.Score = saturate(s.Score, e.Weight)
	s.hide(settings.PublicScores.Of(ctx) == settings.Daily)
	s.Last = events.Add(ctx, e) + 1
	s.Score, s.Events, s.LastAt = e.Score, s.Events+1, ctx.Now
	scores.Put(ctx, s)

	added.Score, added.Rank = s.Score, rankIn(steps, s.Score)
	if added.Rank != added.Previous {
		outbox.Emit(ctx, outbox.Event{Kind: "reputation.rank_changed", Users: []store.ID{e.User}, Facts: []fsm.Detail{
			fsm.Text("previousRank", added.Previous.ID), fsm.Text("newRank", added.Rank.ID), fsm.Number("score", s.Score),
		}})
	}
	if added.Rank.Min <= added.Previous.Min {
		return added
	}
	if _, known := identity.Active(ctx, e.Tenant, e.User); known {
		outbox.Notify(ctx, outbox.Notice{User: e.User, Kind: "rank_promoted", Ref: added.Rank.ID})
	}
	return added
}

// addTotals counts an event and returns its number.
func addTotals(ctx *fsm.Context, tenant string, weight int64, first bool) int64 {
	t := TotalsOf(ctx, tenant)
	t.Events++
	t.Weight = saturate(t.Weight, weight)
	if first {
		t.Users++
	}
	totals.Put(ctx, t)
	return t.Events
}

// saturate adds and stops at the ends of int64: a score is no money.
func saturate(a, b int64) int64 {
	sum := a + b
	if b > 0 && sum < a {
		return math.MaxInt64
	}
	if b < 0 && sum > a {
		return math.MinInt64
	}
	return sum
}

// Recent returns the latest events of a tenant's user, newest first.
func Recent(r store.Reader, tenant string, user store.ID, limit int) []Event {
	list := []Event{}
	for at := Of(r, tenant, user).Last; at != 0 && len(list) < limit; {
		e := events.At(r, at-1)
		list = append(list, e)
		at = e.Before
	}
	return list
}

// Since visits the events of a tenant at or after a time, oldest first.
func Since(r store.Reader, tenant string, at store.Time) iter.Seq[Event] {
	return since(r, tenant, at, 0)
}

// since is Since from a number on at the earliest.
func since(r store.Reader, tenant string, at store.Time, from uint64) iter.Seq[Event] {
	return func(yield func(Event) bool) {
		length := events.Length(r)
		for number := firstSince(r, from, at); number < length; number++ {
			if e := events.At(r, number); e.Tenant == tenant && !yield(e) {
				return
			}
		}
	}
}

// firstSince searches the journal, which is in order of time.
func firstSince(r store.Reader, from uint64, at store.Time) uint64 {
	return events.Search(r, from, func(number uint64) bool { return events.At(r, number).At >= at })
}

// CountSince is how many events of a tenant are at or after a time. It reads
// only the first of them.
func CountSince(r store.Reader, tenant string, at store.Time) int64 {
	for first := range Since(r, tenant, at) {
		return TotalsOf(r, tenant).Events - first.Number + 1
	}
	return 0
}

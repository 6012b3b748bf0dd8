package ticket

import (
	"iter"

	"coffer/store"
)

// Filter chooses tickets. What is empty chooses all.
type Filter struct {
	Requester, Assignee store.ID
	Status              Status
}

func (f Filter) key() store.Text {
	return store.Text(string(f.Requester) + "/" + string(f.Assignee) + "/" + string(f.Status))
}

// shape says which members of a filter are set. Each shape has its index, so that no list
// reads a row in vain.
type shape struct{ requester, assignee, status bool }

func (f Filter) shape() shape { return shape{f.Requester != "", f.Assignee != "", f.Status != ""} }

func (s shape) of(t *Ticket) (f Filter) {
	if s.requester {
		f.Requester = t.Requester
	}
	if s.assignee {
		f.Assignee = t.Assignee
	}
	if s.status {
		f.Status = t.Status
	}
	return f
}

type listKey = store.Pair[store.Text, store.Uint64]

// order is the indexes that sort by one rank.
type order map[shape]*store.Index[store.ID, Ticket, listKey]

func orderBy(name string, rank func(*Ticket) store.Time, shapes ...shape) order {
	o := order{}
	for _, s := range shapes {
		named := s.of(&Ticket{Requester: "_requester", Assignee: "_assignee", Status: "_status"})
		o[s] = store.AddIndex(tickets, name+string(named.Requester+named.Assignee)+string(named.Status), func(t *Ticket) (listKey, bool) {
			f := s.of(t)
			return store.PairOf(f.key(), store.Uint64(rank(t))), f.shape() == s
		})
	}
	return o
}

var (
	byAge = orderBy("age", func(t *Ticket) store.Time { return never - store.Time(t.Number) },
		shape{requester: true}, shape{requester: true, status: true})
	byDue = orderBy("due", (*Ticket).urgency,
		shape{}, shape{status: true}, shape{assignee: true}, shape{assignee: true, status: true},
		shape{requester: true}, shape{requester: true, status: true}, shape{requester: true, assignee: true}, shape{true, true, true})
)

// never is later than any date.
const never store.Time = 1 << 60

// urgency puts what is due first, then what is paused, then the solved from the latest on.
func (t *Ticket) urgency() store.Time {
	switch due := t.DueAt(); {
	case due != 0:
		return due
	case t.Status == Pending:
		return never + t.resolutionDue()
	}
	return 3*never - t.UpdatedAt
}

// Queue visits tickets as staff work them off: next due first, solved last.
func Queue(r store.Reader, f Filter, after store.Cursor) iter.Seq2[store.Cursor, Ticket] {
	return byDue[f.shape()].Scan(r, f.key(), after)
}

// Own visits the tickets of a requester, newest first. The status may be empty.
func Own(r store.Reader, requester store.ID, s Status, after store.Cursor) iter.Seq2[store.Cursor, Ticket] {
	return byAge[shape{requester: true, status: s != ""}].Scan(r, Filter{Requester: requester, Status: s}.key(), after)
}

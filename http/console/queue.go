package console

import (
	"cmp"
	"iter"
	"slices"

	"coffer/store"
)

// Queue is one kind of what waits for a person. Make one with QueueOf.
type Queue interface {
	deciders() []string
	counted() bool
	items(v *Visit) iter.Seq[item]
}

// QueueOf is a queue of rows. Rows and Matter run for the menu of every page, so they must
// be cheap; Head runs for a table's rows, Fill only for cards.
type QueueOf[T any] struct {
	Roles []string // one of them decides; auditors read, and get no buttons
	// Bank says that a statement ends the wait, and people only where none comes.
	Bank   bool
	Rows   func(*Visit) iter.Seq2[store.Cursor, T]
	Matter func(*Visit, T) Matter
	Head   func(*Visit, T) Card   // Title, Asked and Sum
	Fill   func(*Visit, T, *Card) // the rest
}

// Matter is one thing that waits. The zero value does not exist for the reader.
type Matter struct {
	ID     store.ID
	Since  store.Time
	Others bool // the reader may not decide it, such as what they have asked for
	// Audited is for facts whose readers the API records: the look goes on the record of
	// operators, as this desk's, before any is shown.
	Audited *Desk
}

// item is a matter of any queue.
type item struct {
	Matter
	queue Queue
	head  func() Card
	fill  func(*Card)
}

func (q QueueOf[T]) deciders() []string { return q.Roles }
func (q QueueOf[T]) counted() bool      { return !q.Bank }

func (q QueueOf[T]) items(v *Visit) iter.Seq[item] {
	return func(yield func(item) bool) {
		for _, row := range q.Rows(v) {
			if !yield(item{q.Matter(v, row), q, func() Card { return q.Head(v, row) }, func(c *Card) { q.Fill(v, row, c) }}) {
				return
			}
		}
	}
}

func (c *Console) queues() []Queue {
	var all []Queue
	if c.main() {
		all = []Queue{alarmQueue(), dangerQueue()}
	}
	for _, part := range c.Parts {
		all = append(all, part.Queues...)
	}
	return all
}

// How many rows of one queue are read: for the menu, and for the page.
const (
	mostCounted = 100
	mostQueued  = 500
)

// examine returns what exists for the reader among the first rows of a queue.
func examine(v *Visit, q Queue, rows int) (items []item, more bool) {
	for it := range q.items(v) {
		if rows--; rows < 0 {
			return items, true
		}
		if it.ID != "" {
			items = append(items, it)
		}
	}
	return items, false
}

// waitingCount is how many decisions wait for the reader, up to 100.
func waitingCount(v *Visit) (count int) {
	for _, q := range v.console.queues() {
		if count < mostCounted && q.counted() && v.Holds(q.deciders()...) {
			items, _ := examine(v, q, mostCounted)
			count += len(slices.DeleteFunc(items, func(it item) bool { return it.Others }))
		}
	}
	return min(count, mostCounted)
}

// queued lists all that the reader may see waiting, oldest first.
func queued(v *Visit) (all []item, more bool) {
	for _, q := range v.console.queues() {
		if v.Reads(q.deciders()...) {
			items, cut := examine(v, q, mostQueued)
			all, more = append(all, items...), more || cut
		}
	}
	slices.SortStableFunc(all, func(a, b item) int { return cmp.Compare(a.Since, b.Since) })
	return all, more
}

// decidable tells that the reader may decide it.
func (it *item) decidable(v *Visit) bool { return !it.Others && v.Holds(it.queue.deciders()...) }

// card has the facts, unless they need a look that is not on the record.
func (it *item) card(v *Visit, recorded bool) Card {
	c := it.head()
	c.ID = string(it.ID)
	if it.Audited != nil && !recorded {
		if c.Note = "Only who decides sees its personal data."; it.decidable(v) {
			c.Note = Text("%v. Your look goes into the audit log.", Link(v.path("waiting", it.ID), "Show the facts"))
		}
		return c
	}
	if it.fill(&c); !it.decidable(v) {
		c.Acts = nil
	}
	for i := range c.Acts {
		c.Acts[i].Then = v.path("waiting")
	}
	return c
}

// Check notes one finding: the first words if it is unusual, else the second, if any.
func (c *Card) Check(unusual bool, look, fine HTML) {
	switch {
	case unusual:
		c.Unusual = append(c.Unusual, look)
	case fine != "":
		c.Checked = append(c.Checked, fine)
	}
}

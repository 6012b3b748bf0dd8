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
// be cheap; Head runs for a table's rows, Fill only for cards. Only these two may read
// archived history, and a Fill that does sets its acts first.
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
	by    *Visit // of the office that decides it
	api   string
	head  func() Card
	fill  func(*Card)
}

func (q QueueOf[T]) deciders() []string { return q.Roles }
func (q QueueOf[T]) counted() bool      { return !q.Bank }

func (q QueueOf[T]) items(v *Visit) iter.Seq[item] {
	return func(yield func(item) bool) {
		for _, row := range q.Rows(v) {
			it := item{Matter: q.Matter(v, row), queue: q, by: v, head: func() Card { return q.head(v, row) }, fill: func(c *Card) { q.fill(v, row, c) }}
			if !yield(it) {
				return
			}
		}
	}
}

// head is Head, or a plain title where that needs an archive file which cannot be read.
func (q QueueOf[T]) head(v *Visit, row T) (c Card) {
	if TryArchive(func() { c = q.Head(v, row) }) != nil {
		c = Card{Title: Text("Matter %v", q.Matter(v, row).ID)}
	}
	return c
}

// fill is Fill. A card that needs an archive file which cannot be read says so, and takes no other card down.
func (q QueueOf[T]) fill(v *Visit, row T, c *Card) {
	c.Check(TryArchive(func() { q.Fill(v, row, c) }) != nil, HistoryUnavailable, "")
}

// labelled is a queue with the name of its API.
type labelled struct {
	Queue
	api string
}

func (c *Console) queues() (all []labelled) {
	if c.main() {
		all = []labelled{{alarmQueue(), "Cluster"}, {dangerQueue(), "Cluster"}}
	}
	for _, part := range c.Parts {
		api := part.Platform
		if i := slices.IndexFunc(platforms, func(p Choice) bool { return p.Value == part.Platform }); i >= 0 {
			api = platforms[i].Label
		}
		for _, q := range part.Queues {
			all = append(all, labelled{q, api})
		}
	}
	return all
}

// How many rows of one queue are read: for the menu, and for the page.
const (
	mostCounted = 100
	mostQueued  = 500
)

// examine returns what exists for the reader among the first rows of a queue.
func examine(v *Visit, q labelled, rows int) (items []item, more bool) {
	for it := range q.items(v) {
		if rows--; rows < 0 {
			return items, true
		}
		if it.api = q.api; it.ID != "" {
			items = append(items, it)
		}
	}
	return items, false
}

// waitingCount is how many decisions wait for the reader in all their offices, up to 100.
func waitingCount(v *Visit) (count int) {
	for _, o := range v.offices() {
		for _, q := range o.console.queues() {
			if count < mostCounted && q.counted() && o.Holds(q.deciders()...) {
				items, _ := examine(o, q, mostCounted)
				count += len(slices.DeleteFunc(items, func(it item) bool { return it.Others }))
			}
		}
	}
	return min(count, mostCounted)
}

// queued lists all that the reader may see waiting in some offices, oldest first. The roles of
// an office count for its own queues only.
func queued(offices ...*Visit) (all []item, more bool) {
	for _, o := range offices {
		for _, q := range o.console.queues() {
			if o.Reads(q.deciders()...) {
				items, cut := examine(o, q, mostQueued)
				all, more = append(all, items...), more || cut
			}
		}
	}
	slices.SortStableFunc(all, func(a, b item) int { return cmp.Compare(a.Since, b.Since) })
	return all, more
}

// decidable tells that the reader may decide it.
func (it *item) decidable() bool { return !it.Others && it.by.Holds(it.queue.deciders()...) }

// path is the address of its own page, which its office guards.
func (it *item) path() string { return it.by.path("waiting", it.ID) }

// card has the facts, unless they need a look that is not on the record.
func (it *item) card(recorded bool) Card {
	c := it.head()
	c.ID, c.API = string(it.ID), it.api
	if it.Audited != nil && !recorded {
		if c.Note = "Only who decides sees its personal data."; it.decidable() {
			c.Note = Text("%v. Your look goes into the audit log.", Link(it.path(), "Show the facts"))
		}
		return c
	}
	if it.fill(&c); !it.decidable() {
		c.Acts = nil
	}
	for i := range c.Acts {
		c.Acts[i].Then, c.Acts[i].by = Prefix+queuePath, it.by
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

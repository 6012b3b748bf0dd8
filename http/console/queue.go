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
	kind() string
	items(v *Visit) iter.Seq[item] // in any order
	dated(v *Visit) *datedRows     // nil without an index by time
	rejected(v *Visit) []Block
}

// QueueOf is a queue of rows. Index, Rows and Matter run for the menu of every page, so they must
// be cheap; Head runs for a table's rows, Fill only for cards. Only these two and Value may read
// archived history, and a Fill that does sets its acts first.
type QueueOf[T any] struct {
	Kind  string   // names it in the filter, such as "Payouts"; several queues may share one
	Roles []string // one of them decides; auditors read, and get no buttons
	// Bank says that a statement ends the wait, and people only where none comes.
	Bank bool
	// Index has the rows. Without it Rows has them in any order, and the queue's pages read them all.
	Index  *Dated[T]
	Rows   func(*Visit) iter.Seq2[store.Cursor, T]
	Matter func(*Visit, T) Matter
	Value  func(*Visit, T) Value  // the Sum of Head, for the filter; nil or zero without one
	Head   func(*Visit, T) Card   // Title, Asked and Sum
	Fill   func(*Visit, T, *Card) // the rest
	// Rejected says which of the reader's own requests a colleague has rejected lately. It may be nil.
	Rejected func(*Visit) []Block
}

// Matter is one thing that waits. The zero value does not exist for the reader.
type Matter struct {
	ID     store.ID
	Since  store.Time
	Others bool // the reader may not decide it, such as what they have asked for
	Own    bool // it concerns the reader's own account, so they may not decide it either; the card says so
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
	place queuePlace
	value func() Value
	head  func() Card
	fill  func(*Card)
}

func (q QueueOf[T]) deciders() []string { return q.Roles }
func (q QueueOf[T]) counted() bool      { return !q.Bank }

func (q QueueOf[T]) kind() string { return cmp.Or(q.Kind, "Other") }

func (q QueueOf[T]) rejected(v *Visit) []Block {
	if q.Rejected == nil {
		return nil
	}
	return q.Rejected(v)
}

func (q QueueOf[T]) items(v *Visit) iter.Seq[item] {
	return func(yield func(item) bool) {
		for _, row := range q.rows(v) {
			if !yield(q.item(v, row)) {
				return
			}
		}
	}
}

func (q QueueOf[T]) rows(v *Visit) iter.Seq2[store.Cursor, T] {
	if q.Index != nil {
		return q.Index.Scan(v, nil)
	}
	return q.Rows(v)
}

func (q QueueOf[T]) dated(v *Visit) *datedRows {
	if q.Index == nil {
		return nil
	}
	scan := func(after store.Cursor) iter.Seq[queueRow] {
		return func(yield func(queueRow) bool) {
			for cursor, row := range q.Index.Scan(v, after) {
				if !yield(queueRow{q.Index.At(row), string(cursor), func() item { return q.item(v, row) }}) {
					return
				}
			}
		}
	}
	timeOf := func(id store.ID) (store.Time, bool) {
		row, exists := q.Index.Get(v, id)
		return q.Index.At(row), exists
	}
	return &datedRows{scan, q.Index.OldestFirst, timeOf}
}

func (q *QueueOf[T]) item(v *Visit, row T) item {
	return item{
		Matter: q.Matter(v, row), queue: q, by: v,
		value: func() Value { return q.value(v, row) },
		head:  func() Card { return q.head(v, row) },
		fill:  func(c *Card) { q.fill(v, row, c) },
	}
}

// value is Value, or none where that needs an archive file which cannot be read.
func (q QueueOf[T]) value(v *Visit, row T) (value Value) {
	if q.Value == nil || TryArchive(func() { value = q.Value(v, row) }) != nil {
		return Value{}
	}
	return value
}

// head is Head, or a plain title where that needs an archive file which cannot be read.
func (q QueueOf[T]) head(v *Visit, row T) (c Card) {
	if TryArchive(func() { c = q.Head(v, row) }) != nil {
		c = Card{Title: Text("Item %v", q.Matter(v, row).ID)}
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

// queues lists those of the APIs that are on.
func (c *Console) queues() []labelled { return c.queuesOf(c.ServedParts()) }

func (c *Console) queuesOf(parts []Part) (all []labelled) {
	if c.main() {
		all = []labelled{{alarmQueue(), "Cluster"}, {dangerQueue(), "Cluster"}}
	}
	for _, part := range parts {
		api := part.Platform
		if i := slices.IndexFunc(Platforms, func(p Choice) bool { return p.Value == part.Platform }); i >= 0 {
			api = Platforms[i].Label
		}
		for _, q := range part.Queues {
			all = append(all, labelled{q, api})
		}
	}
	return append(all, c.commonQueues...)
}

// mostCounted is how many rows of one queue are read for the menu.
const mostCounted = 100

// countYours counts the reader's decisions among the first rows of a queue, and reports whether more rows follow.
func countYours(v *Visit, q Queue) (count int, cut bool) {
	examined := 0
	for it := range q.items(v) {
		if examined == mostCounted {
			return count, true
		}
		examined++
		if it.ID != "" && !it.Others && !it.Own {
			count++
		}
	}
	return count, false
}

// waitingCount is how many decisions wait for the reader in all their offices, up to 100. It reports whether
// a queue has rows that it has not read, among which more may wait.
func waitingCount(v *Visit) (count int, cut bool) {
	for _, o := range v.offices() {
		for _, q := range o.console.queues() {
			if count < mostCounted && q.counted() && o.Holds(q.deciders()...) {
				found, hasMore := countYours(o, q)
				count += found
				cut = cut || hasMore
			}
		}
	}
	return min(count, mostCounted), cut
}

// decidable tells that the reader may decide it.
func (it *item) decidable() bool {
	return !it.Others && !it.Own && it.by.Holds(it.queue.deciders()...)
}

// path is the address of its own page, which its office guards. It keeps the reader's filter.
func (it *item) path() string { return WithQuery(it.by.path("waiting", it.ID), queueQuery(it.by)) }

// card has the facts, unless they need a look that is not on the record.
func (it *item) card(recorded bool) Card {
	c := it.head()
	c.ID, c.API = string(it.ID), it.api
	if it.Audited != nil && !recorded {
		c.Note = "Only staff who can decide this item can see its personal data."
		if it.decidable() {
			c.Note = Text("%v. Viewing them is recorded in the audit log.", Link(it.path(), "Show the details"))
		}
		c.AtStake(Stake{Reader: it.Own})
		return c
	}
	if it.fill(&c); !it.decidable() {
		c.Acts = nil
	}
	c.AtStake(Stake{Reader: it.Own})
	c.Acts = c.AllActs()
	c.OwnActs = nil
	for i := range c.Acts {
		c.Acts[i].by = it.by
		if !c.Acts[i].LeadsOn {
			c.Acts[i].Then = WithQuery(Prefix+queuePath, queueQuery(it.by))
		}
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

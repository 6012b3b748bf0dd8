package console

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"strconv"
	"strings"

	"coffer/store"
)

// queuePlace is the position of a row in the merged order of all queues: by time, then queue, then key. It serves as a cursor,
// and stays valid after the row has been decided and has left its queue.
type queuePlace struct {
	at         store.Time
	queue, key string // if both are empty, the position is before all rows of that time
}

func (p queuePlace) compare(other queuePlace) int {
	return cmp.Or(cmp.Compare(p.at, other.at), cmp.Compare(p.queue, other.queue), cmp.Compare(p.key, other.key))
}

func compareRows(a, b queueRow) int {
	return cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(a.key, b.key))
}

// String encodes the position for use in a URL.
func (p queuePlace) String() string {
	return fmt.Sprintf("%d.%s.%s", int64(p.at), p.queue, store.Cursor(p.key))
}

// parseQueuePlace decodes the output of queuePlace.String. For malformed text it returns the zero value, the start of the list.
func parseQueuePlace(text string) queuePlace {
	digits, rest, _ := strings.Cut(text, ".")
	queue, encoded, _ := strings.Cut(rest, ".")
	at, badTime := strconv.ParseUint(digits, 10, 62)
	key, badKey := store.ParseCursor(encoded)
	if badTime != nil || badKey != nil {
		return queuePlace{}
	}
	return queuePlace{store.Time(at), queue, string(key)}
}

// openQueue is a queue together with the reader's Visit in the console that the queue belongs to.
type openQueue struct {
	labelled
	by   *Visit
	name string // unique among the queues of all consoles
}

// readableQueues returns the queues that the reader may see in the given consoles. The reader's roles in one console give
// access only to that console's queues.
func readableQueues(offices ...*Visit) (all []openQueue) {
	for _, o := range offices {
		for i, q := range o.console.queues() {
			if o.Reads(q.deciders()...) {
				all = append(all, openQueue{q, o, o.console.tenant + "-" + strconv.Itoa(i)})
			}
		}
	}
	return all
}

func (q openQueue) placeOf(row queueRow) queuePlace { return queuePlace{row.at, q.name, row.key} }

// behind iterates over the queue's rows that come after the position p, oldest first.
func (q openQueue) behind(p queuePlace) iter.Seq[queueRow] {
	index := q.dated(q.by)
	if index == nil {
		return slices.Values(q.sortedBehind(p))
	}
	return func(yield func(queueRow) bool) {
		if q.name == p.queue && !index.ofTime(p.at, store.Cursor(p.key), yield) {
			return
		}
		from := p.at
		if q.name <= p.queue {
			from++
		}
		index.since(from, yield)
	}
}

// sortedBehind implements behind for a queue without an index by time. It has to read and sort all rows of the queue.
func (q openQueue) sortedBehind(p queuePlace) (rows []queueRow) {
	for it := range q.items(q.by) {
		row := queueRow{it.Since, string(it.ID), func() item { return it }}
		if it.ID != "" && q.placeOf(row).compare(p) > 0 {
			rows = append(rows, row)
		}
	}
	slices.SortFunc(rows, compareRows)
	return rows
}

// find returns the queue item with the given id, wherever it is in the queue.
func (q openQueue) find(id store.ID) (item, bool) {
	for it := range q.around(id) {
		if it.ID == id && id != "" {
			it.api = q.api
			return it, true
		}
	}
	return item{}, false
}

// around iterates over a set of items that includes the item with the given id, if the queue has it. With an index by time
// these are only the items of that item's time. Without one they are all items.
func (q openQueue) around(id store.ID) iter.Seq[item] {
	index := q.dated(q.by)
	if index == nil {
		return q.items(q.by)
	}
	return func(yield func(item) bool) {
		at, exists := index.timeOf(id)
		if exists {
			index.ofTime(at, index.before(at), func(row queueRow) bool { return yield(row.open()) })
		}
	}
}

// queueHead is the next row of one queue in a merge.
type queueHead struct {
	queue openQueue
	row   queueRow
	next  func() (queueRow, bool)
}

func compareHeads(a, b *queueHead) int { return a.queue.placeOf(a.row).compare(b.queue.placeOf(b.row)) }

// oldestFirst merges the queues, and iterates over their items after the given position, oldest first. It also yields items
// without an ID, which are hidden from the reader and which the caller must not show.
func oldestFirst(queues []openQueue, after queuePlace) iter.Seq[item] {
	return func(yield func(item) bool) {
		var heads []*queueHead
		advance := func(h *queueHead) {
			row, more := h.next()
			if more {
				h.row = row
				at, _ := slices.BinarySearchFunc(heads, h, compareHeads)
				heads = slices.Insert(heads, at, h)
			}
		}
		for _, q := range queues {
			next, stop := iter.Pull(q.behind(after))
			defer stop()
			advance(&queueHead{queue: q, next: next})
		}
		for len(heads) > 0 {
			h := heads[0]
			heads = slices.Delete(heads, 0, 1)
			it := h.row.open()
			it.api = h.queue.api
			it.place = h.queue.placeOf(h.row)
			if !yield(it) {
				return
			}
			advance(h)
		}
	}
}

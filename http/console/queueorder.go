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

// queuePlace is where a row stands among those of all queues. It stays valid when the row is decided.
type queuePlace struct {
	at         store.Time
	queue, key string // both empty in front of all rows of the time
}

func (p queuePlace) compare(other queuePlace) int {
	return cmp.Or(cmp.Compare(p.at, other.at), cmp.Compare(p.queue, other.queue), cmp.Compare(p.key, other.key))
}

func compareRows(a, b queueRow) int {
	return cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(a.key, b.key))
}

// String is the place as an address has it.
func (p queuePlace) String() string {
	return fmt.Sprintf("%d.%s.%s", int64(p.at), p.queue, store.Cursor(p.key))
}

// parseQueuePlace reads what String has written. A damaged place is the beginning.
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

// openQueue is a queue as one of the reader's offices sees it.
type openQueue struct {
	labelled
	by   *Visit
	name string // unique among the queues of all consoles
}

// readableQueues lists what the reader may see in some offices. The roles of an office count for
// its own queues only.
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

// behind iterates over the rows behind a place, oldest first.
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

// sortedBehind is behind for a queue without an index by time, all of whose rows it has to read.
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

// find returns the matter of an id, wherever it stands in the queue.
func (q openQueue) find(id store.ID) (item, bool) {
	for it := range q.around(id) {
		if it.ID == id && id != "" {
			it.api = q.api
			return it, true
		}
	}
	return item{}, false
}

// around iterates over the items among which that of an id must be.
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

// oldestFirst iterates over the rows of all queues behind a place. An item without an ID does not exist for the reader.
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

package console

import (
	"iter"
	"math"
	"slices"

	"coffer/store"
)

// Dated gives access to the rows of a queue through an index that is sorted by time. A page then reads only the rows that it
// shows, however many are pending.
type Dated[T any] struct {
	// Scan iterates over the index, starting behind the cursor after. Following its prefix, each key must begin with the row's
	// At, encoded as a store.Newest, or as a store.Time if OldestFirst is set.
	Scan        func(v *Visit, after store.Cursor) iter.Seq2[store.Cursor, T]
	OldestFirst bool
	At          func(T) store.Time
	// Get returns the row with the given Matter.ID. It need not check that the row is pending or that the reader may see it,
	// because only the row's time is used, to find the row in the index.
	Get func(*Visit, store.ID) (T, bool)
}

// queueRow is a row of any queue of which only the sort position is known so far. Calling open builds its item.
type queueRow struct {
	at   store.Time
	key  string // orders rows that have the same time
	open func() item
}

// datedRows is a Dated without its type parameter, so that queues with different row types can be merged.
type datedRows struct {
	scan        func(after store.Cursor) iter.Seq[queueRow]
	oldestFirst bool
	timeOf      func(store.ID) (store.Time, bool)
}

// since yields the rows whose time is from or later, oldest first. It returns false if yield has stopped the iteration.
func (d *datedRows) since(from store.Time, yield func(queueRow) bool) bool {
	if !d.oldestFirst {
		return d.between(from, math.MaxInt64, yield)
	}
	for row := range d.scan(d.before(from)) {
		if !yield(row) {
			return false
		}
	}
	return true
}

// before returns the cursor from which a scan starts with the first row of the given time.
func (d *datedRows) before(at store.Time) store.Cursor {
	if d.oldestFirst {
		return store.CursorBefore(at)
	}
	return store.CursorBefore(store.Newest(at))
}

// ofTime yields the rows that have exactly the time at and come behind the cursor after, in key order. It returns false if
// yield has stopped the iteration.
func (d *datedRows) ofTime(at store.Time, after store.Cursor, yield func(queueRow) bool) bool {
	for row := range d.scan(after) {
		if row.at != at {
			break
		}
		if !yield(row) {
			return false
		}
	}
	return true
}

// windowRows is how many rows the method between reads before it splits a period.
const windowRows = 16

// between yields the rows from the time from through the time to, oldest first, for an index that is sorted newest first. The
// store scans only forwards, so between reads a window of up to windowRows rows and sorts it. If the period has more rows, it
// first visits the older rest in two halves, recursively. Each level halves the period, so the first row is yielded after at
// most 63 windows.
func (d *datedRows) between(from, to store.Time, yield func(queueRow) bool) bool {
	if from > to {
		return true
	}
	var window []queueRow
	for row := range d.scan(d.before(to)) {
		if row.at < from || len(window) == windowRows {
			break
		}
		window = append(window, row)
	}
	if len(window) == windowRows {
		// The window may end in the middle of the rows that share its oldest time. So drop those rows, and let ofTime read them
		// all.
		edge := window[windowRows-1].at
		window = slices.DeleteFunc(window, func(row queueRow) bool { return row.at == edge })
		middle := from + (edge-from)/2
		goesOn := d.between(from, middle-1, yield) && d.between(middle, edge-1, yield) && d.ofTime(edge, d.before(edge), yield)
		if !goesOn {
			return false
		}
	}
	slices.SortFunc(window, compareRows)
	for _, row := range window {
		if !yield(row) {
			return false
		}
	}
	return true
}

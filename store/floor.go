package store

import (
	"bytes"
	"encoding/binary"
	"sort"
)

// DropRows is the granularity, in rows, at which a journal drops its oldest rows. No block or bundle spans a multiple of it.
const DropRows = 256

// First is the number of the oldest row that the state holds. Those below it were dropped, and
// only an archive may have them.
func (j *RawJournal) First(r Reader) uint64 {
	v := r.layers()
	rank := v.db.schema.rank(j.bucket)
	if b := r.batch(); b != nil {
		return uint64(b.floor(rank))
	}
	return uint64(v.active.floors[rank])
}

// Drop removes the rows numbered less than below from the state, after rounding below down to a multiple of DropRows. The
// remaining rows keep their numbers. A single flush deletes all rows of one call, so spread a large drop over several log
// entries.
func (j *RawJournal) Drop(w Writer, below uint64) {
	b := w.writable()
	if below = min(below, j.Length(b)) / DropRows * DropRows; below > j.First(b) {
		b.drops = append(b.drops, partitionDrop{rank: b.db.schema.rank(j.bucket), floor: int64(below)})
	}
}

// Search returns the first row number, starting at from, for which beyond is true, or Length if there is none. It is a
// binary search, so once beyond is true it must be true for all later numbers. If the result is greater than First, beyond
// is never called for a dropped row.
func (j *RawJournal) Search(r Reader, from uint64, beyond func(number uint64) bool) uint64 {
	length := j.Length(r)
	if first := j.First(r); from < first && first < length && !beyond(first) {
		from = first + 1
	}
	from = min(from, length)
	return from + uint64(sort.Search(int(length-from), func(i int) bool { return beyond(from + uint64(i)) }))
}

// floor returns the first partition or journal row of a bucket that has not been dropped, including this batch's own drops.
func (b *Batch) floor(r rank) int64 {
	floor := b.under.active.floors[r]
	for _, drop := range b.drops {
		if drop.rank == r {
			floor = max(floor, drop.floor)
		}
	}
	return floor
}

// deleteRowsBelow removes the keys of a journal's dropped rows from the file.
func deleteRowsBelow(to *summedTree, stored fileRows, floor uint64) error {
	limit := journalKey(floor)
	for next := stored.cover(nil, 1, false); next != nil && bytes.Compare(next, limit) < 0; {
		next = stored.cover(next, 1, false)
	}
	stored.cover(limit, 2, true) // bbolt merges a leaf that shrinks with the next one, so verify that too.
	var keys [][]byte
	cursor := to.rows.Cursor()
	for key, _ := cursor.First(); len(key) >= 8 && binary.BigEndian.Uint64(key) < floor; key, _ = cursor.Next() {
		keys = append(keys, key)
	}
	for _, key := range keys {
		if err := to.Delete(key); err != nil {
			return err
		}
	}
	return nil
}

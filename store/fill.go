package store

import (
	"bytes"
	"slices"
	"strings"
)

// fill is the progress of backfilling an index that was added to an existing table. The index holds entries for exactly
// those rows whose primary key is at most Last, and writes to those rows update it as usual. So the index can be checked at
// any time, and a backfill step need not know what has changed since the previous step.
type fill struct {
	Index string `cbor:"1,keyasint"`
	Last  []byte `cbor:"2,keyasint,omitempty"` // primary key of the last row that was entered
	Done  bool   `cbor:"3,keyasint,omitempty"` // every row is in the index
}

// fills is part of every schema that has a late index.
var fills = NewTable("store.fills", func(f *fill) Text { return Text(f.Index) }).Since(FirstVersion + 1)

// lateIndex is an index that was added in a later version than its table, and so has to be backfilled.
type lateIndex struct {
	bucket *bucket
	// enter backfills the index within a budget of rows, and returns how much of the budget it has used.
	enter func(b *Batch, rows int) int
}

// addLateIndexes collects the schema's late indexes. If there are any, it adds the table fills, which records their
// progress.
func (s *Schema) addLateIndexes() {
	for _, shape := range s.shapes {
		if table, ok := shape.shape().(*untypedTable); ok {
			s.late = append(s.late, table.lateIndexes()...)
		}
	}
	slices.SortFunc(s.late, func(a, b lateIndex) int { return strings.Compare(a.bucket.name, b.bucket.name) })
	if len(s.late) > 0 && !slices.Contains(s.shapes, Shape(fills)) {
		s.shapes = append(slices.Clone(s.shapes), fills)
	}
}

func (t *untypedTable) lateIndexes() (late []lateIndex) {
	for _, index := range t.indexes {
		if isLate(t.bucket, index.bucket) {
			late = append(late, lateIndex{index.bucket, func(b *Batch, rows int) int { return t.enter(b, index, rows) }})
		}
	}
	return late
}

func isLate(table, index *bucket) bool {
	return index.since > FirstVersion && index.since > table.since
}

func progressOf(r Reader, index *bucket) fill {
	progress, _ := fills.Get(r, Text(index.name))
	return progress
}

// A backfill step counts every fillRowBytes of a row as one extra row, so that the step stays short even if rows are large.
const fillRowBytes = 1 << 10

// enter adds the table's next rows to a late index, until the budget of rows is used up. It returns the budget used.
func (t *untypedTable) enter(b *Batch, index *untypedIndex, rows int) (entered int) {
	progress := progressOf(b, index.bucket)
	progress.Index, progress.Done = index.bucket.name, true
	for key, sealed := range t.scanRows(Ascending, b, nil, progress.Last) {
		if entered >= rows {
			progress.Done = false
			break
		}
		row := t.decode(key, sealed)
		progress.Last = bytes.Clone(key)
		index.update(b, progress.Last, nil, row)
		entered += 1 + len(sealed)/fillRowBytes
	}
	fills.Put(b, progress)
	return entered
}

// FillIndexes backfills the indexes that Filling lists, by at most the given number of rows in total. It is one
// deterministic step and must run inside a command. Other commands may change the tables between two steps.
func FillIndexes(w Writer, rows int) {
	b := w.writable()
	for _, index := range b.db.schema.late {
		if !b.lacks(index.bucket) && !progressOf(b, index.bucket).Done {
			rows -= index.enter(b, rows)
		}
	}
}

// Filling names the indexes whose version is in force and that still lack older rows.
func Filling(r Reader) (names []string) {
	for _, index := range r.layers().db.schema.late {
		if index.bucket.since <= VersionOf(r) && !progressOf(r, index.bucket).Done {
			names = append(names, index.bucket.name)
		}
	}
	return names
}

// covers reports whether the index must hold the entry for the row with this primary key. That is false only for a row that
// the backfill of a late index has not reached yet.
func covers(r Reader, table, index *bucket, primary []byte) bool {
	if !isLate(table, index) {
		return true
	}
	progress := progressOf(r, index)
	return progress.Done || len(progress.Last) > 0 && bytes.Compare(primary, progress.Last) <= 0
}

// Ready reports whether the index holds every row of its table. Reading an index that is not ready panics, because the
// result would silently miss rows.
func (x *Index[K, T, X]) Ready(r Reader) bool { return ready(r, x.untyped.table.bucket, x.bucket) }

// Ready reports whether the index holds every row of its table. See Index.Ready.
func (x *Unique[K, T, X]) Ready(r Reader) bool { return ready(r, x.untyped.table.bucket, x.bucket) }

func ready(r Reader, table, index *bucket) bool {
	return !isLate(table, index) || progressOf(r, index).Done
}

func mustBeReady(r Reader, table, index *bucket) {
	if !ready(r, table, index) {
		panic("store: the index " + index.name + " is read before it is ready")
	}
}

package store

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
)

var (
	errWrongKey     = errors.New("the row is stored under the wrong key")
	errMissingEntry = errors.New("the index entry of a row is missing or wrong")
)

// Checked counts what a check has read of one shape.
type Checked struct {
	Name string
	Rows uint64
}

// Check reads every row of every shape: checksums, encoding, keys and indexes.
// It reports what is wrong and goes on; progress is told after each shape. What
// a damaged shape should hold besides is not checked.
func (v *View) Check(report func(Problem), progress func(Checked)) {
	for _, part := range v.CheckParts(report) {
		if checked := part(report); checked.Name != "" {
			progress(checked)
		}
	}
}

// CheckParts is Check in parts that may run side by side: one for the sorted runs, which has no name, and one for each shape.
// It leaves out the pages that CheckPages has found sound in a file that is only inspected.
func (v *View) CheckParts(report func(Problem)) (parts []func(report func(Problem)) Checked) {
	trees := map[*bucket]uint64{}
	if !v.base.hasSoundPages.Load() {
		for _, found := range v.base.pages.verifyBuckets(v.db.schema, report) {
			trees[v.db.schema.named(found.name)] = found.root
		}
	}
	parts = append(parts, func(report func(Problem)) Checked {
		v.checkRuns(trees[runRows], report)
		return Checked{}
	})
	for _, shape := range v.db.schema.shapes {
		parts = append(parts, func(report func(Problem)) Checked {
			damaged := false
			for _, b := range shape.shape().buckets() {
				if root := trees[b]; root != 0 {
					v.base.pages.verifyBucket(b, root, func(p Problem) { damaged = true; report(p) })
				}
			}
			checked := Checked{Name: NameOf(shape)}
			if !damaged {
				checked.Rows = checkShape(v, shape, report)
			}
			return checked
		})
	}
	return parts
}

// checkRuns verifies the pages of the sorted runs, and then the runs themselves.
func (v *View) checkRuns(root uint64, report func(Problem)) {
	damaged := false
	if root != 0 {
		v.base.pages.verifyBucket(runRows, root, func(p Problem) {
			damaged = true
			report(p)
		})
	}
	if !damaged {
		defer onCorruption(func(damage Corruption) { report(Problem(damage)) })
		v.base.catalog.Check(v.base.parts)
	}
}

func checkShape(v *View, shape Shape, report func(Problem)) (rows uint64) {
	defer onCorruption(func(damage Corruption) { report(Problem(damage)) })
	return shape.shape().check(v, report)
}

// CheckPages verifies the pages of the file: every one used exactly once, laid
// out as written, keys in order, every row as its checksum says and every tree as its sum does. It ends at
// the first ten findings. Flushes may go on meanwhile.
func (v *View) CheckPages(report func(error)) {
	first := v.base.verifyWhole()
	v.base.hasSoundPages.Store(first == nil && v.db.write == nil)
	if first == nil {
		return
	}
	found := 0
	v.base.pages.verifyAll(v.db.schema, func(p Problem) {
		if found++; found <= 10 {
			report(p)
		}
	})
	if found == 0 {
		report(first)
	}
}

func (t *untypedTable) check(v *View, report func(Problem)) (rows uint64) {
	entries := make([]uint64, len(t.indexes))
	reader := rowChecker{table: t, row: t.newRow()}
	for key, sealed := range v.scan(t.bucket, nil, nil, nil) {
		rows++
		if err := reader.check(key, 0, sealed); err != nil {
			report(Problem{Bucket: t.bucket.name, Key: bytes.Clone(key), Err: err})
			continue
		}
		for i, index := range t.indexes {
			if covers(v, t.bucket, index.bucket, key) && checkEntry(v, index, reader.row, key, report) {
				entries[i]++
			}
		}
	}
	for i, index := range t.indexes {
		checkEntries(v, index.bucket, entries[i], report)
	}
	return rows
}

// rowChecker decodes one row after the other into the same memory.
type rowChecker struct {
	table *untypedTable
	row   any
	key   []byte
}

// check wants a row under its own key, which follows so many bytes that name a partition.
func (c *rowChecker) check(key []byte, skipped int, sealed []byte) error {
	value, err := c.table.bucket.open(key, sealed)
	if err != nil {
		return err
	}
	c.table.copy(c.row, c.table.zero)
	if err := decodeBorrowed(value, c.row); err != nil {
		return err
	}
	c.key = c.table.keyOf(c.key[:0], c.row)
	if !bytes.Equal(c.key, key[skipped:]) {
		return errWrongKey
	}
	return nil
}

// checkEntry looks a row up in one index and tells whether it belongs there.
func checkEntry(v *View, index *untypedIndex, row any, primary []byte, report func(Problem)) bool {
	key, indexed := index.entryKey(nil, row, primary)
	if !indexed {
		return false
	}
	sealed, found := v.get(index.bucket, key)
	if found {
		stored, err := index.bucket.open(key, sealed)
		found = err == nil && bytes.Equal(stored, index.entryValue(primary))
	}
	if !found {
		report(Problem{Bucket: index.bucket.name, Key: key, Err: errMissingEntry})
	}
	return true
}

// checkEntries counts an index: with an entry for each row, one too many means
// one that names no row.
func checkEntries(v *View, declared *bucket, want uint64, report func(Problem)) {
	var have uint64
	for key, sealed := range v.scan(declared, nil, nil, nil) {
		have++
		if _, err := declared.open(key, sealed); err != nil {
			report(Problem{Bucket: declared.name, Key: bytes.Clone(key), Err: err})
		}
	}
	if have != want {
		report(Problem{Bucket: declared.name, Err: fmt.Errorf("the index has %d entries for %d rows", have, want)})
	}
}

func (j *RawJournal) check(v *View, report func(Problem)) (rows uint64) {
	return j.checkRows(v, report, func([]byte) error { return nil })
}

func (j *RawJournal) checkRows(v *View, report func(Problem), decode func([]byte) error) (rows uint64) {
	r := v.db.schema.rank(j.bucket)
	next := uint64(v.base.floors[r])
	for l := v.base.rows[r].seek(nil); l.key != nil; l.next() {
		if len(l.key) != 8 || binary.BigEndian.Uint64(l.key) != next {
			report(Problem{Bucket: j.bucket.name, Key: bytes.Clone(l.key), Err: errJournalKey})
			return rows
		}
		next, rows = next+1, rows+1
		value, err := j.bucket.open(l.key, l.value)
		if err == nil {
			err = decode(value)
		}
		if err != nil {
			report(Problem{Bucket: j.bucket.name, Key: bytes.Clone(l.key), Err: err})
		}
	}
	for sequence, unflushed := range j.Scan(v, max(next, j.First(v)), j.Length(v)) {
		if err := cmp.Or(unflushed.Err, decode(unflushed.Bytes)); err != nil {
			report(Problem{Bucket: j.bucket.name, Key: journalKey(sequence), Err: err})
		}
	}
	return rows
}

func (j *Journal[T]) check(v *View, report func(Problem)) (rows uint64) {
	var row, none T
	return j.checkRows(v, report, func(value []byte) error {
		row = none
		return decodeBorrowed(value, &row)
	})
}

func (p untypedPartitions) check(v *View, report func(Problem)) (rows uint64) {
	stored := v.base.rows[v.db.schema.rank(p.bucket)]
	reader := rowChecker{table: p.rows, row: p.rows.newRow()}
	var full []byte
	for _, hour := range stored.hours() {
		name := appendHour(nil, hour)
		partition, found := stored.partition(name)
		if !found {
			report(Problem{Bucket: p.bucket.name, Key: name, Err: errPartitionName})
			continue
		}
		for key, sealed := range partition.all() {
			rows++
			full = append(append(full[:0], name...), key...)
			if err := reader.check(full, len(name), sealed); err != nil {
				report(Problem{Bucket: p.bucket.name, Key: bytes.Clone(key), Err: err})
			}
		}
	}
	return rows
}

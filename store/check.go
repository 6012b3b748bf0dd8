package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
)

var (
	errWrongKey     = errors.New("the row stands under a key that is not its own")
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
	trees := map[*bucket]uint64{}
	for _, found := range v.base.pages.verifyBuckets(v.db.schema, report) {
		trees[v.db.schema.named(found.name)] = found.root
	}
	v.checkRuns(trees[runRows], report)
	for _, shape := range v.db.schema.shapes {
		buckets := shape.shape().buckets()
		damaged := false
		for _, b := range buckets {
			if root := trees[b]; root != 0 {
				v.base.pages.verifyBucket(b, root, func(p Problem) { damaged = true; report(p) })
			}
		}
		var rows uint64
		if !damaged {
			rows = checkShape(v, shape, report)
		}
		progress(Checked{Name: buckets[0].name, Rows: rows})
	}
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
	for key, sealed := range v.scan(t.bucket, nil, nil, nil) {
		rows++
		row, err := t.checkRow(key, sealed)
		if err != nil {
			report(Problem{Bucket: t.bucket.name, Key: bytes.Clone(key), Err: err})
			continue
		}
		for i, index := range t.indexes {
			if covers(v, t.bucket, index.bucket, key) && checkEntry(v, index, row, key, report) {
				entries[i]++
			}
		}
	}
	for i, index := range t.indexes {
		checkEntries(v, index.bucket, entries[i], report)
	}
	return rows
}

func (t *untypedTable) checkRow(key, sealed []byte) (any, error) {
	value, err := t.bucket.open(key, sealed)
	if err != nil {
		return nil, err
	}
	row := t.newRow()
	if err := Decode(value, row); err != nil {
		return nil, err
	}
	if !bytes.Equal(t.keyOf(nil, row), key) {
		return nil, errWrongKey
	}
	return row, nil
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
		report(Problem{Bucket: declared.name, Err: fmt.Errorf("%d entries for %d rows", have, want)})
	}
}

func (j *RawJournal) check(v *View, report func(Problem)) (rows uint64) {
	r := v.db.schema.rank(j.bucket)
	next := uint64(v.base.floors[r])
	for l := v.base.rows[r].seek(nil); l.key != nil; l.next() {
		if len(l.key) != 8 || binary.BigEndian.Uint64(l.key) != next {
			report(Problem{Bucket: j.bucket.name, Key: bytes.Clone(l.key), Err: errJournalKey})
			return rows
		}
		next, rows = next+1, rows+1
		if _, err := j.bucket.open(l.key, l.value); err != nil {
			report(Problem{Bucket: j.bucket.name, Key: bytes.Clone(l.key), Err: err})
		}
	}
	return rows
}

func (j *Journal[T]) check(v *View, report func(Problem)) (rows uint64) {
	rows = j.RawJournal.check(v, report)
	for sequence, row := range j.Scan(v, j.First(v), j.Length(v)) {
		var value T
		if row.Err != nil {
			continue // reported above
		}
		if err := Decode(row.Bytes, &value); err != nil {
			report(Problem{Bucket: j.bucket.name, Key: journalKey(sequence), Err: err})
		}
	}
	return rows
}

func (p untypedPartitions) check(v *View, report func(Problem)) (rows uint64) {
	stored := v.base.rows[v.db.schema.rank(p.bucket)]
	for _, hour := range stored.hours() {
		name := appendHour(nil, hour)
		partition, found := stored.partition(name)
		if !found {
			report(Problem{Bucket: p.bucket.name, Key: name, Err: errPartitionName})
			continue
		}
		for key, sealed := range partition.all() {
			rows++
			if err := p.checkRow(append(bytes.Clone(name), key...), sealed); err != nil {
				report(Problem{Bucket: p.bucket.name, Key: bytes.Clone(key), Err: err})
			}
		}
	}
	return rows
}

func (p untypedPartitions) checkRow(key, sealed []byte) error {
	value, err := p.bucket.open(key, sealed)
	if err != nil {
		return err
	}
	row := p.rows.newRow()
	if err := Decode(value, row); err != nil {
		return err
	}
	if !bytes.Equal(p.rows.keyOf(nil, row), key[8:]) {
		return errWrongKey
	}
	return nil
}

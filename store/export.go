package store

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"runtime"
	"runtime/debug"

	"coffer/store/boltpage"
)

// Export reads the whole state of the last flush for a copy of it. It pins
// pages of the file and keeps it from being mapped anew: close it soon.
type Export struct {
	view *View
}

// Row is one row of a whole state. Key and Sealed are only good until the next
// one, and must not be changed.
type Row struct {
	Bucket string
	Key    []byte // in a partitioned bucket it starts with the hour
	Sealed []byte // the value with its CRC32C, as CheckRow expects it
}

// Value is the row without its checksum. The row must have passed CheckRow.
func (r Row) Value() []byte { return r.Sealed[:len(r.Sealed)-checksumLength] }

// Export opens a read transaction on the file. What is applied but not flushed
// is not in it.
func (db *DB) Export() (*Export, error) {
	b := db.hold()
	return &Export{view: &View{db: db, base: b, active: emptyGeneration(b, b.applied.clone())}}, nil
}

// View reads the same state; it is good until Close and must not be closed.
func (e *Export) View() *View { return e.view }

// Applied tells the log entry this state is the result of.
func (e *Export) Applied() Applied { return e.view.Applied() }

// Size is how many bytes of the file this state occupies, free pages included.
func (e *Export) Size() int64 { return e.view.base.tx.Size() }

// Used is how many bytes of the file hold something: a compacted file or a
// compressed stream of the rows is about as large at most.
func (e *Export) Used() (int64, error) {
	b := e.view.base
	used := e.Size() - int64(b.free.count())*int64(b.pages.PageSize)
	for _, set := range e.view.base.catalog.Sets {
		used += set.Rows()*boltpage.ElementSize + set.Bytes()/4 // A copy puts the rows of runs into leaves, which keep some room.
	}
	return used, nil
}

// Close ends the read transaction.
func (e *Export) Close() { e.view.Close() }

// Rows visits every row in order of bucket and key, each verified against its
// checksum, and each tree against its sum. It ends with the first error; damage is a Corruption.
func (e *Export) Rows(visit func(Row) error) (err error) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		switch fault := recover().(type) {
		case nil:
		case Corruption:
			err = fault
		case runtime.Error:
			if _, mapped := fault.(interface{ Addr() uintptr }); !mapped {
				panic(fault)
			}
			err = fmt.Errorf("read %s: %w", e.view.db.options.Path, fault)
		default:
			panic(fault)
		}
	}()
	x := exporter{base: e.view.base, visit: visit}
	if parts := x.base.parts.stored; parts.rows != nil {
		sum, _ := parts.addUp(x.base.pages, nil, allLeaves)
		parts.checkSum(sum)
	}
	floored := false
	for i, declared := range e.view.db.schema.ranked {
		if !floored && declared.name > metaBucket {
			floored = true
			if err := x.floors(e.view.db.schema); err != nil {
				return err
			}
		}
		if err := x.bucket(rank(i), declared); err != nil {
			return err
		}
	}
	if !floored {
		return x.floors(e.view.db.schema)
	}
	return nil
}

// exporter visits the rows of one base.
type exporter struct {
	base  *base
	visit func(Row) error
	key   []byte // of a partitioned row
}

// floors visits the first partitions that count: the only rows about the file
// that are part of the state.
func (x *exporter) floors(schema *Schema) error {
	for i, declared := range schema.ranked {
		if floor := x.base.floors[i]; floor > 0 {
			key := append(bytes.Clone(floorKey), declared.name...)
			value := binary.BigEndian.AppendUint64(nil, uint64(floor))
			if err := x.visit(Row{metaBucket, key, metaRows.appendSealed(nil, key, value)}); err != nil {
				return err
			}
		}
	}
	return nil
}

func (x *exporter) bucket(r rank, declared *bucket) error {
	stored := x.base.rows[r]
	if !stored.parent {
		return x.rows(stored, nil)
	}
	for _, hour := range stored.hours() {
		name := appendHour(nil, hour)
		partition, found := stored.partition(name)
		if !found {
			Corrupt(declared.name, name, errPartitionName)
		}
		if err := x.rows(partition, name); err != nil {
			return err
		}
	}
	return nil
}

func (x *exporter) rows(stored fileRows, hour []byte) error {
	declared := stored.bucket
	for key, sealed := range stored.all() {
		if err := declared.verify(hour, key, sealed); err != nil {
			stored.damaged(key, err)
		}
		row := Row{Bucket: declared.name, Key: key, Sealed: sealed}
		if hour != nil {
			x.key = append(append(x.key[:0], hour...), key...)
			row.Key = x.key
		}
		if err := x.visit(row); err != nil {
			return err
		}
	}
	return nil
}

// CheckRow tells what is wrong with the checksum of a row. It needs no schema.
func CheckRow(r Row) error { return RowCheck(r.Bucket)(r) }

// RowCheck is CheckRow for many rows of one bucket.
func RowCheck(name string) func(Row) error {
	b := &bucket{name: name, seed: checksumSeed(name)}
	return func(r Row) error { return b.verify(nil, r.Key, r.Sealed) }
}

package store

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"iter"
	"maps"
	"slices"
	"time"

	"go.etcd.io/bbolt"

	"coffer/store/runs"
)

// Salvage reads what is left of a damaged file. It needs the meta rows and the way to them, and no other page.
// It compares no sums, so a row that it yields may be an old one.
type Salvage struct {
	base *base
}

// OpenSalvage opens a file for reading only. It refuses another directory's file, as Inspect does.
func OpenSalvage(o Options) (*Salvage, error) {
	o.setDefaults()
	file, err := openBolt(o.Path, &bbolt.Options{Timeout: time.Second, ReadOnly: true})
	if err != nil {
		return nil, err
	}
	file.fileChecks = &fileChecks{opened: time.Now(), recheckInterval: o.recheckInterval}
	tx, err := file.bolt.Begin(false)
	if err != nil {
		return nil, errors.Join(err, file.bolt.Close())
	}
	s := &Salvage{base: &base{tx: tx, file: file, schema: o.Schema}}
	err = withoutPanic(func() error { return s.readMeta(o) })
	if err != nil {
		return nil, errors.Join(fmt.Errorf("open %s: %w", o.Path, err), s.Close())
	}
	return s, nil
}

func (s *Salvage) readMeta(o Options) (err error) {
	b := s.base
	b.pages, err = openPages(b.file, b.tx)
	if err != nil {
		return err
	}
	b.top = fileRows{base: b, bucket: rootRows, rows: b.tx.Cursor().Bucket(), root: b.pages.Root}
	meta := b.top.child([]byte(metaBucket), metaRows)
	meta.cover(nil, allLeaves, false)
	err = cmp.Or(checkVersion(b.tx, o.Schema), checkMeta(b.tx, o.Stamp))
	if err != nil {
		return err
	}
	for _, declared := range o.Schema.ranked {
		b.floors = append(b.floors, readFloor(b.tx, declared))
	}
	b.applied, err = readApplied(b.tx)
	return err
}

// Applied tells the log entry that the file was last flushed at.
func (s *Salvage) Applied() Applied { return s.base.applied.clone() }

// Close closes the file.
func (s *Salvage) Close() error { return errors.Join(s.base.tx.Rollback(), s.base.file.bolt.Close()) }

// Rows visits the rows that pass their checksums, in the order of Export.Rows, so a Builder takes them. A row that is lost from the
// middle of a journal comes empty, since the others keep their numbers. Each damaged place is reported, and only an error of visit ends the visit.
func (s *Salvage) Rows(visit func(Row) error, report func(Problem)) error {
	out := salvagedRows{base: s.base, visit: visit}
	nextOfRuns, stop := iter.Pull(s.runRows(report))
	defer stop()
	newer, hasNewer := nextOfRuns()
	s.walkTrees(report, func(r Row) {
		isReplaced := false
		for hasNewer && compareRows(newer, r) <= 0 {
			isReplaced = compareRows(newer, r) == 0
			out.add(newer)
			newer, hasNewer = nextOfRuns()
		}
		if !isReplaced {
			out.add(r)
		}
	})
	for hasNewer {
		out.add(newer)
		newer, hasNewer = nextOfRuns()
	}
	return out.err
}

func compareRows(a, b Row) int {
	return cmp.Or(cmp.Compare(a.Bucket, b.Bucket), bytes.Compare(a.Key, b.Key))
}

// walkTrees enters each tree as it meets it, so that all rows come in order.
func (s *Salvage) walkTrees(report func(Problem), visit func(Row)) {
	met := map[string]bool{}
	var enter func(declared *bucket, hour []byte, root uint64)
	enter = func(declared *bucket, hour []byte, root uint64) {
		w := newWalk(s.base.pages, treeSeed(declared, hour))
		w.report = reportTo(report, declared.name, hour)
		w.sound = func(of *bucket, prefix, key, sealed []byte) { visit(Row{of.name, slices.Concat(prefix, key), sealed}) }
		switch {
		case declared == rootRows:
			w.inner = func(name []byte) (*bucket, []byte, error) {
				met[string(name)] = true
				return s.base.schema.inRoot(name)
			}
			w.found = func(name []byte, root uint64) { enter(s.base.schema.named(name), nil, root) }
		case declared.kind == partitionBucket && hour == nil:
			w.inner = declared.inParent
			w.found = func(hour []byte, root uint64) { enter(declared, hour, root) }
		default:
			w.bucket = declared
			w.prefix = hour
		}
		w.run(root)
	}
	enter(rootRows, nil, s.base.pages.Root)
	for _, declared := range s.base.schema.ranked {
		if !met[declared.name] && checkAbsent(s.base.tx, declared) != nil {
			report(Problem{Bucket: declared.name, Err: errors.New("its whole tree is lost")})
		}
	}
}

// runRows yields the sorted runs of each table and partition up to their first damage.
func (s *Salvage) runRows(report func(Problem)) iter.Seq[Row] {
	return func(yield func(Row) bool) {
		err := withoutPanic(func() error { return s.base.openRuns(s.base.schema) })
		if err != nil {
			report(Problem{Bucket: runsBucket, Err: err})
			return
		}
		names := slices.SortedFunc(maps.Keys(s.base.runs), func(a, b runs.Name) int {
			return cmp.Or(cmp.Compare(a.Table, b.Table), cmp.Compare(a.Partition, b.Partition))
		})
		for _, name := range names {
			err := withoutPanic(func() error { return s.yieldRuns(name, yield) })
			if errors.Is(err, errStopped) {
				return
			}
			if err != nil {
				report(Problem{Bucket: name.Table, Err: fmt.Errorf("the rest of its sorted runs is lost: %w", err)})
			}
		}
	}
}

func (s *Salvage) yieldRuns(name runs.Name, yield func(Row) bool) error {
	var hour []byte
	if s.base.schema.names[name.Table].kind == partitionBucket {
		hour = appendHour(nil, name.Partition)
	}
	for cursor := s.base.runs[name].Seek(nil); cursor.Key != nil; cursor.Next() {
		if !yield(Row{name.Table, slices.Concat(hour, cursor.Key), bytes.Clone(cursor.Value)}) {
			return errStopped
		}
	}
	return nil
}

// salvagedRows passes on those stored rows that belong to the state.
type salvagedRows struct {
	base  *base
	visit func(Row) error
	err   error // the first one of visit

	journal *bucket
	next    uint64 // the number that the journal's next row must have
}

func (o *salvagedRows) add(r Row) {
	declared := o.base.schema.names[r.Bucket]
	isAboutFile := declared == runRows || declared == metaRows && !bytes.HasPrefix(r.Key, floorKey)
	if isAboutFile {
		return
	}
	if declared.kind == journalBucket || declared.kind == partitionBucket {
		floor := uint64(o.base.floors[o.base.schema.rank(declared)])
		number := binary.BigEndian.Uint64(r.Key)
		if number < floor || declared.kind == journalBucket && !o.fillUpTo(declared, floor, number) {
			return
		}
	}
	o.pass(r)
}

// fillUpTo passes an empty row for each one that a journal lacks below a number. It reports false if an old page repeats that number.
func (o *salvagedRows) fillUpTo(journal *bucket, floor, number uint64) bool {
	if o.journal != journal {
		o.journal = journal
		o.next = floor
	}
	if number < o.next {
		return false
	}
	for ; o.next < number; o.next++ {
		key := journalKey(o.next)
		o.pass(Row{journal.name, key, journal.seal(key, nil)})
	}
	o.next++
	return true
}

func (o *salvagedRows) pass(r Row) {
	if o.err == nil {
		o.err = o.visit(r)
	}
}

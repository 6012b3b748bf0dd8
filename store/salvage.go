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

// Salvage reads what is left of a damaged file. Only the meta rows and the pages that lead to them must be intact. It does
// not check the tree sums, so a row that it yields may be an outdated version.
type Salvage struct {
	base *base
}

// OpenSalvage opens a file read-only. Like Inspect, it returns an error if the file belongs to another data directory.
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

// Applied returns the position of the last log entry that was flushed to the file.
func (s *Salvage) Applied() Applied { return s.base.applied.clone() }

// Close closes the file.
func (s *Salvage) Close() error { return errors.Join(s.base.tx.Rollback(), s.base.file.bolt.Close()) }

// Rows calls visit for each row that passes its checksum, in the order of Export.Rows, which is the order that a Builder
// needs. A row that is lost from the middle of a journal is replaced by an empty row, so that the later rows keep their
// numbers. Damage is passed to report and skipped. After visit returns an error it is not called again, and Rows returns
// that error.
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

// walkTrees visits the intact rows of all trees. It descends into each tree as soon as it finds it, so the rows arrive
// sorted by bucket and key.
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
			report(Problem{Bucket: declared.name, Err: errors.New("all of its rows are lost")})
		}
	}
}

// runRows yields the rows in the sorted runs of each table and partition. At the first damage in a set of runs, it reports
// the problem and continues with the next set.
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
				report(Problem{Bucket: name.Table, Err: fmt.Errorf("some of its rows are lost: %w", err)})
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

// salvagedRows filters the stored rows, and passes those that belong to the state to visit. It leaves out the file's own
// bookkeeping, and rows of journals and partitions that were already dropped.
type salvagedRows struct {
	base  *base
	visit func(Row) error
	err   error // the first error that visit has returned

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

// fillUpTo emits an empty row for each missing journal row before number. It returns false if number was already emitted,
// which happens when an outdated page repeats the row.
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

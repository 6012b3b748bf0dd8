package store

import (
	"bytes"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"
	"time"

	"go.etcd.io/bbolt"

	"coffer/node/tools/testenv"
	"coffer/store/boltpage"
)

// badDisk is a state with all kinds of tree, whose pages a test replaces.
type badDisk struct {
	*atlas
	t       *testing.T
	options Options
	fatal   chan error
	round   int
}

func newBadDisk(t *testing.T) *badDisk {
	d := &badDisk{atlas: newAtlas(t), t: t, fatal: make(chan error, 1000)}
	d.options = Options{
		Path: filepath.Join(t.TempDir(), "state.db"), Schema: d.schema, FlushInterval: time.Hour, Logger: slog.New(slog.DiscardHandler),
		Fatal: func(err error) { d.fatal <- err }, recheckInterval: -1, scrubStep: 2,
	}
	return d
}

func (d *badDisk) must(err error) {
	d.t.Helper()
	if err != nil {
		d.t.Fatal(err)
	}
}

func (d *badDisk) start() *DB {
	d.t.Helper()
	db, err := Open(d.options)
	d.must(err)
	d.t.Cleanup(func() { d.must(db.Abandon()) })
	return db
}

const badDiskRows = 200

// rewrite gives every row another value of the same length, so that old and new pages have the same keys.
func (d *badDisk) rewrite(db *DB) error {
	d.round++
	b := db.Begin()
	for i := range badDiskRows {
		row := visit{ID: string(noteID(i)), City: fmt.Sprintf("%0100d", d.round)}
		d.notes.Put(b, row)
		d.visits.Put(b, Time(Hour), row)
	}
	d.cities.Put(b, city{Name: "Ghent", Country: fmt.Sprint(d.round % 10)})
	d.log.Add(b, visit{})
	b.Merge()
	db.Commit(Applied{Index: db.Published() + 1})
	return db.Flush()
}

func (d *badDisk) write(offset int, content []byte) {
	file, err := os.OpenFile(d.options.Path, os.O_WRONLY, 0)
	d.must(err)
	_, err = file.WriteAt(content, int64(offset))
	d.must(errors.Join(err, file.Close()))
}

// lostWrite is the place of a leaf, with what it holds and what it held a flush earlier.
type lostWrite struct {
	offset      int
	now, before []byte
}

// leavesByKey returns the leaves of all trees and of the trees of buckets, by their tree and their first key.
func leavesByKey(t *testing.T, db *DB) map[string]boltpage.Page {
	b := db.hold()
	defer db.release(b)
	found := map[string]boltpage.Page{}
	for _, tree := range append(append(b.trees(), b.top), b.rows...) {
		if tree.root == 0 {
			continue
		}
		for _, id := range leaves(t, b.pages, tree.root) {
			page, _ := b.pages.mappedPage(id) // leaves has read it.
			found[fmt.Sprintf("%s %x %x", tree.bucket.name, tree.hour, page.Key(0))] = bytes.Clone(page)
		}
	}
	return found
}

// lostWrites flushes twice, and returns each leaf of the second flush as a disk would have it that has lost its write.
func (d *badDisk) lostWrites(db *DB) map[string]lostWrite {
	d.must(d.rewrite(db))
	old := leavesByKey(d.t, db)
	d.must(d.rewrite(db))
	lost := map[string]lostWrite{}
	for name, page := range leavesByKey(d.t, db) {
		if old[name] != nil {
			lost[name] = lostWrite{offset: int(page.ID())*os.Getpagesize() + 8, now: page[8:], before: old[name][8:]}
		}
	}
	if len(lost) < 4 {
		d.t.Fatalf("only %d leaves have an older form", len(lost))
	}
	return lost
}

func exportAll(db *DB) error {
	e, err := db.Export()
	if err != nil {
		return err
	}
	defer e.Close()
	return e.Rows(func(Row) error { return nil })
}

func TestEveryLostWriteIsFoundAtTheStartOrByTheScrub(t *testing.T) {
	t.Parallel()
	d := newBadDisk(t)
	db := d.start()
	lost := d.lostWrites(db)
	d.must(db.Close())
	for name, w := range lost {
		d.write(w.offset, w.before)
		for _, limit := range []int64{0, -1} {
			d.options.verifyLimit = limit
			db, err := Open(d.options)
			if err == nil {
				db.scrubber.Wait()
				err = db.replaceable()
				d.must(db.Abandon())
			}
			if !errors.Is(err, ErrDamaged) {
				t.Errorf("%s with the limit %d: %v", name, limit, err)
			}
		}
		d.write(w.offset, w.now)
	}
}

func TestNoLostWriteIsReadOrCopiedFromAnOpenFile(t *testing.T) {
	t.Parallel()
	d := newBadDisk(t)
	reports := 0
	d.options.Damaged = func(error) { reports++ }
	db := d.start()
	for name, w := range d.lostWrites(db) {
		d.write(w.offset, w.before)
		reports = 0
		err := exportAll(db)
		if !errors.Is(err, ErrDamaged) || reports == 0 {
			t.Errorf("%s is copied with %v, after %d reports", name, err, reports)
		}
		d.expectNoOldRow(db)
		d.write(w.offset, w.now)
	}
	d.must(exportAll(db))
}

func (d *badDisk) expectNoOldRow(db *DB) {
	defer onCorruption(func(Corruption) {})
	v := db.Latest()
	defer v.Close()
	for i := range badDiskRows {
		note, _ := d.notes.Get(v, noteID(i))
		visited, _ := d.visits.Get(v, noteID(i))
		if note != visited || note.City != fmt.Sprintf("%0100d", d.round) {
			d.t.Errorf("row %d is read as %v and %v", i, note, visited)
		}
	}
}

func (d *badDisk) firstNotes(lost map[string]lostWrite) lostWrite {
	return lost[fmt.Sprintf("%s %x %x", d.notes.bucket.name, "", noteID(0).appendKey(nil))]
}

func TestOverwritingDoesNotHideALostWrite(t *testing.T) {
	t.Parallel()
	d := newBadDisk(t)
	d.options.recheckInterval = time.Hour // The page goes bad right after it was compared.
	db := d.start()
	w := d.firstNotes(d.lostWrites(db))
	d.expectNoOldRow(db)
	d.write(w.offset, w.before)
	errFlush := d.rewrite(db)
	d.must(db.Abandon())
	_, errOpen := Open(d.options)
	if !errors.Is(errFlush, ErrDamaged) || !errors.Is(errOpen, ErrDamaged) {
		t.Errorf("the flush ends with %v, and the next start with %v", errFlush, errOpen)
	}
}

func TestTheRegularScrubFindsWhatNobodyReads(t *testing.T) {
	t.Parallel()
	d := newBadDisk(t)
	d.options.ScrubInterval = time.Millisecond
	db := d.start()
	w := d.firstNotes(d.lostWrites(db))
	d.write(w.offset, w.before)
	err := <-d.fatal
	if !errors.Is(err, ErrDamaged) {
		t.Error(err)
	}
}

func TestFlushesBetweenTheStepsOfAScrubLeaveItsSumRight(t *testing.T) {
	t.Parallel()
	d := newBadDisk(t)
	db := d.start()
	d.must(d.rewrite(db))
	random := rand.New(rand.NewPCG(testenv.Seed(t), 1))
	pass := &scrubPass{db: db, corrections: corrections{}}
	name := treeName{bucket: d.notes.bucket}
	for range 5 {
		db.watch.begin(name)
		for at := (treeScrub{name: name}); !pass.step(&at); {
			b := db.Begin()
			for range 40 {
				d.notes.Delete(b, noteID(random.IntN(2*badDiskRows)))
			}
			b.Merge()
			d.putNotes(db, 40, func(int) int { return random.IntN(2 * badDiskRows) })
			mustFlush(t, db)
		}
	}
	correction, ended := pass.corrections[name]
	if !ended || correction != 0 || db.Durable() < 5 {
		t.Errorf("after %d flushes the sum is off by %d", db.Durable(), correction)
	}
}

func TestAFileThatAnOlderReleaseHasWrittenGetsSumsAgain(t *testing.T) {
	t.Parallel()
	for _, limit := range []int64{0, -1} {
		d := newBadDisk(t)
		d.options.verifyLimit = limit
		db := d.start()
		d.must(errors.Join(d.rewrite(db), db.Close()))
		file, err := bbolt.Open(d.options.Path, 0o600, nil)
		d.must(err)
		err = file.Update(func(tx *bbolt.Tx) error {
			return tx.Bucket([]byte(d.notes.bucket.name)).Delete(noteID(7).appendKey(nil))
		})
		d.must(errors.Join(err, file.Close()))

		db = d.start()
		for db.Scrubbed().IsZero() {
			d.must(d.rewrite(db))
		}
		w := d.firstNotes(d.lostWrites(db))
		d.must(errors.Join(exportAll(db), db.Close()))
		d.write(w.offset, w.before)
		db, err = Inspect(d.options)
		d.must(err)
		err = exportAll(db)
		if !errors.Is(err, errTreeSum) {
			t.Errorf("with the limit %d, a lost write is copied with %v", limit, err)
		}
		d.must(db.Close())
	}
}

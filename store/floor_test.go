package store

import (
	"bytes"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"path/filepath"
	"testing"
	"time"

	"coffer/node/tools/testenv"
)

// A journal passes from version 1 to 5, so bundles and blocks of each form meet single rows. Drops and rewrites
// meet them all, in memory, in the file and in a copy of it.
func TestAJournalKeepsItsNewerRowsThroughBundlesAndDrops(t *testing.T) {
	skipIfShort(t)
	t.Run("a journal", func(t *testing.T) { appendRewriteAndDrop(t, false) })
	t.Run("the chain", func(t *testing.T) { appendRewriteAndDrop(t, true) })
}

func appendRewriteAndDrop(t *testing.T, isChained bool) {
	seed := testenv.Seed(t)
	random := rand.New(rand.NewPCG(seed, 1))
	path := filepath.Join(t.TempDir(), "state.db")
	var want [][]byte
	var first uint64
	for round := range 40 {
		pages := NewRawJournal("diary.pages")
		pages.bucket.chained = isChained
		d := openDiaryOf(t, pages, path, Options{FlushInterval: time.Hour, Logger: slog.New(slog.DiscardHandler), verifyLimit: -1})
		for range 1 + random.IntN(3) {
			b := d.Begin()
			for range []int{1, 5, 31, 100, 130, 700}[random.IntN(6)] {
				want = append(want, fmt.Appendf(nil, "%*d", []int{8, 300, 3000}[random.IntN(300)/149], len(want)))
				d.pages.Append(b, want[len(want)-1])
			}
			at := first + random.Uint64N(uint64(len(want))-first)
			want[at] = want[at][len(want[at])/2:]
			d.pages.Rewrite(b, at, want[at])
			if below := first + random.Uint64N(uint64(len(want))-first+100); round > 3 && random.IntN(4) == 0 {
				d.pages.Drop(b, below)
				first = max(first, min(below, uint64(len(want)))/DropRows*DropRows)
			}
			b.Merge()
			d.Commit(Applied{Index: d.Published() + 1, Version: uint32(min(1+round/4, packedVersion))})
			d.holdsFrom(t, want, first)
		}
		if err := d.Flush(); err != nil {
			t.Fatal(err)
		}
		d.holdsFrom(t, want, first)
		if round%8 == 7 {
			path = d.copied(t)
		}
		d.close(t)
	}
}

func (d *diary) holdsFrom(t *testing.T, want [][]byte, first uint64) {
	t.Helper()
	v := d.Latest()
	defer v.Close()
	if d.pages.First(v) != first || d.pages.Length(v) != uint64(len(want)) {
		t.Fatalf("the journal has the rows from %d to %d, not from %d to %d", d.pages.First(v), d.pages.Length(v), first, len(want))
	}
	for number, row := range d.pages.Scan(v, first, 1<<40) {
		if row.Err != nil || !bytes.Equal(row.Bytes, want[number]) || !bytes.Equal(d.pages.Get(v, number), row.Bytes) {
			t.Fatalf("row %d is %.50q: %v", number, row.Bytes, row.Err)
		}
	}
	v.Check(func(p Problem) { t.Fatal(p) }, func(Checked) {})
	v.CheckPages(func(err error) { t.Fatal(err) })
}

// copied builds a new file of the flushed state.
func (db *DB) copied(t *testing.T) (path string) {
	t.Helper()
	e, err := db.Export()
	if err != nil {
		t.Fatal(err)
	}
	defer e.Close()
	o := db.options
	o.Path = filepath.Join(t.TempDir(), "state.db")
	b, err := Build(o)
	if err == nil {
		b.Expect(e.Applied().Version)
		err = e.Rows(b.Add)
	}
	if err == nil {
		err = b.Finish(e.Applied())
	}
	if err != nil {
		t.Fatal(err)
	}
	return o.Path
}

func TestRowsAreBundledFromVersion2OnHoweverFewAFlushBrings(t *testing.T) {
	for version, keys := range map[uint32]int{1: 2 * bundleRows, 2: 2} {
		d := openDiary(t, filepath.Join(t.TempDir(), "state.db"), Options{FlushInterval: -1})
		for range 2 * bundleRows / 16 {
			b := d.Begin()
			for range 16 {
				d.pages.Append(b, []byte("the same words on every page"))
			}
			b.Merge()
			d.Commit(Applied{Index: d.Published() + 1, Version: version})
		}
		v := d.Latest()
		if got := v.base.rows[0].rows.Stats().KeyN; got != keys {
			t.Errorf("version %d has %d keys, not %d", version, got, keys)
		}
		v.Close()
		d.close(t)
	}
}

func exampleBundle(journal *bucket) (key, value []byte, rows tail) {
	rows.first = bundleRows
	for i := range bundleRows {
		rows.rows = append(rows.rows, journal.appendSealed(nil, journalKey(rows.end()), make([]byte, i%3)))
	}
	key, value, _ = rows.front(compressedBundles)
	return key, value, rows
}

// A flipped bit may leave the compressed bytes meaning the same, but it never gives another row.
func TestNoFlippedBitOfABundleGivesAnotherRow(t *testing.T) {
	skipIfShort(t)
	journal := newBucket("diary.pages", journalBucket)
	key, value, want := exampleBundle(journal)
	if soundRows(journal, key, value) != bundleRows {
		t.Fatal("the bundle is not sound")
	}
	for bit := range 8 * len(value) {
		value[bit/8] ^= 1 << (bit % 8)
		place := 0
		for key, sealed := range Unpack(key, value) {
			if journal.verify(nil, key, sealed) == nil && !bytes.Equal(sealed, want.rows[place]) {
				t.Fatalf("bit %d changes row %d", bit, place)
			}
			place++
		}
		value[bit/8] ^= 1 << (bit % 8)
	}
}

func FuzzBundle(f *testing.F) {
	key, value, _ := exampleBundle(newBucket("diary.pages", journalBucket))
	f.Add(value)
	f.Fuzz(func(t *testing.T, value []byte) {
		rows := 0
		for range Unpack(key, value) {
			rows++
		}
		if rows != bundleRows {
			t.Fatalf("a bundle gives %d rows, sound or not", rows)
		}
	})
}

func TestAPopularRowChangesWithEveryWriteAndFlush(t *testing.T) {
	type note struct {
		Name ID     `cbor:"1,keyasint"`
		Text string `cbor:"2,keyasint"`
	}
	notes := NewTable("notes", func(n *note) ID { return n.Name }).Popular()
	schema, err := NewSchema(notes)
	if err != nil {
		t.Fatal(err)
	}
	db, err := Open(Options{Path: filepath.Join(t.TempDir(), "state.db"), Schema: schema, Stamp: []byte("notes"), FlushInterval: time.Hour})
	if err != nil {
		t.Fatal(err)
	}
	reads := func(want string) {
		v := db.Latest()
		defer v.Close()
		if got, found := notes.Get(v, "key"); got.Text != want || found != (want != "") {
			t.Errorf("the row is %q, not %q", got.Text, want)
		}
	}
	reads("")
	for _, text := range []string{"valid", "revoked"} {
		b := db.Begin()
		notes.Put(b, note{"key", text})
		b.Merge()
		db.Commit(Applied{Index: db.Published() + 1})
		reads(text)
		if err := db.Flush(); err != nil {
			t.Fatal(err)
		}
		reads(text)
		reads(text)
	}
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
}

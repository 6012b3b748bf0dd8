package store

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"testing"
	"time"
)

const largeTableRows = 60_000

func noteID(number int) ID { return ID(fmt.Sprintf("%012d", number)) }

func (a *atlas) putNotes(db *DB, count int, number func(i int) int) {
	b := db.Begin()
	for i := range count {
		a.notes.Put(b, visit{ID: string(noteID(number(i))), City: fmt.Sprintf("%0100d", i)})
	}
	b.Merge()
	db.Commit(Applied{Index: db.Published() + 1, Version: a.version})
}

// largeTable has about 4,000 leaves of notes.
func largeTable(t *testing.T) (*atlas, *DB) {
	a := newAtlas(t)
	db := a.open(t, filepath.Join(t.TempDir(), "state.db"), 1<<30)
	t.Cleanup(func() { mustClose(t, db) })
	a.putNotes(db, largeTableRows, func(i int) int { return i })
	mustFlush(t, db)
	return a, db
}

func mustFlush(t *testing.T, db *DB) {
	t.Helper()
	if err := db.Flush(); err != nil {
		t.Fatal(err)
	}
}

func TestThePagesOfAFlushAreEstimated(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	a, db := largeTable(t)
	random := newRandom()
	anywhere := func(int) int { return random.IntN(largeTableRows) }
	for name, load := range map[string]struct {
		rows   int
		number func(i int) int
	}{
		"a few random rows":  {2000, anywhere},
		"rows in every leaf": {30_000, anywhere},
	} {
		for range 10 {
			a.putNotes(db, load.rows/10, load.number)
		}
		estimate := db.live.active.load.total / leafCost
		before := db.file.bolt.Stats()
		mustFlush(t, db)
		after := db.file.bolt.Stats()
		pages := after.TxStats.GetPageCount() - before.TxStats.GetPageCount()
		if estimate < pages/2 || estimate > 3*pages {
			t.Errorf("%s: %d pages were estimated, and %d written", name, estimate, pages)
		}
	}
	a.putNotes(db, 10_000, func(i int) int { return largeTableRows + i })
	if got := db.live.active.load.total; got != 0 {
		t.Errorf("rows at the end of the table were estimated at %d bytes beside their own", got)
	}
}

func TestRandomRowsFillAGenerationByTheirPages(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	a, db := largeTable(t)
	db.options.FlushBytes = 2 << 20
	random := newRandom()
	start := db.Published()
	for range 30 { // The rows have a third of the limit, and their leaves four times that of pages.
		a.putNotes(db, 100, func(int) int { return random.IntN(largeTableRows) })
	}
	if db.Durable() == start {
		t.Error("nothing was flushed")
	}
}

func TestAScatteredTableTakesRunsOnceAFlushWouldRewriteManyLeaves(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	a, db := largeTable(t)
	a.scatter()
	db.options.FlushBytes = defaultFlushBytes
	random := rand.New(rand.NewPCG(1, 1))
	for _, step := range []struct{ rows, runs int }{{100, 0}, {1000, 1}, {1, 2}} {
		a.putNotes(db, step.rows, func(int) int { return random.IntN(largeTableRows) })
		mustFlush(t, db)
		got := 0
		for _, s := range catalogOf(db).Sets {
			got += len(s.Runs)
		}
		if got != step.runs {
			t.Errorf("after a flush of %d rows there are %d runs, want %d", step.rows, got, step.runs)
		}
	}
}

func TestTheWriterKeepsItsRowsWithinCacheBytes(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	a, db := largeTable(t)
	db.options.CacheBytes = 1 << 20
	notes := a.schema.rank(a.notes.bucket)
	b := db.Begin()
	for number := range largeTableRows {
		a.notes.Get(b, noteID(number))
	}
	withinEntry := b.tables[notes].known.count
	b.Merge()
	db.Commit(Applied{Index: db.Published() + 1})
	var weight int64
	for c := range b.tables[notes].known.all() {
		weight += b.tables[notes].weight(c)
	}
	if withinEntry > 5000 || weight != b.cached || weight > db.options.CacheBytes || weight < db.options.CacheBytes/2 {
		t.Errorf("%d rows were known within the entry; those after it weigh %d bytes and count as %d", withinEntry, weight, b.cached)
	}
}

func TestAFullCacheKeepsEveryRowOfASmallTable(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	const cities = 10
	a, db := largeTable(t)
	db.options.CacheBytes = 1 << 20
	inEntry := func(command func(b *Batch)) {
		b := db.Begin()
		command(b)
		b.Merge()
		db.Commit(Applied{Index: db.Published() + 1})
	}
	inEntry(func(b *Batch) {
		for number := range cities {
			a.cities.Put(b, city{Name: fmt.Sprint("city ", number)})
		}
		b.Bulk() // The writer forgets them.
	})
	for number := 0; !db.write.isCacheFull(); number++ {
		inEntry(func(b *Batch) { a.notes.Get(b, noteID(number)) })
	}
	inEntry(func(b *Batch) {
		for number := range cities {
			a.cities.Get(b, Text(fmt.Sprint("city ", number)))
		}
	})
	kept := db.write.tables[a.schema.rank(a.cities.bucket)].known.count
	if kept != cities || !db.write.isCacheFull() {
		t.Errorf("the writer keeps %d of %d rows, in a cache of %d bytes", kept, cities, db.write.cached)
	}
}

func TestTheWriterDoesNotKeepARowThatItAskedForOnlyToCreateIt(t *testing.T) {
	t.Parallel()
	a := newAtlas(t)
	db := a.open(t, filepath.Join(t.TempDir(), "state.db"), 1<<30)
	defer mustClose(t, db)
	b := db.Begin()
	if !a.notes.Has(b, "new") {
		a.notes.Put(b, visit{ID: "new"})
	}
	b.Merge()
	db.Commit(Applied{Index: 1})
	if b.cached != 0 {
		t.Errorf("the writer keeps %d bytes", b.cached)
	}
}

func TestTheWriterIsSlowedEvenlyWhileAFlushIsUnderWay(t *testing.T) {
	t.Parallel()
	began := time.Unix(1000, 0)
	f := running{began: began, expected: 3 * time.Second}
	for _, c := range []struct {
		fullness      float64
		elapsed, want time.Duration
	}{
		{freeShare, 0, 0},
		{0.5, 0, time.Second},
		{0.75, time.Second, time.Second},
		{0.75, 2500 * time.Millisecond, 0},
		{7, time.Second, 2 * time.Second},
	} {
		if got := f.delay(c.fullness, began.Add(c.elapsed)); got != c.want {
			t.Errorf("%v full after %v: waits %v, want %v", c.fullness, c.elapsed, got, c.want)
		}
	}
}

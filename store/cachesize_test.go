package store

import "testing"

func TestTheCacheShrinksWhileItMostlyMissesAndThenTriesItsFullSizeAgain(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	const full = 1 << 20
	a, db := largeTable(t)
	db.options.CacheBytes = full
	w := db.write
	// judgeAfter reads so many different rows ten times, and has the writer judge its cache by the last nine.
	judgeAfter := func(rows int) {
		for round := range 10 {
			b := db.Begin()
			for number := range rows {
				a.notes.Get(b, noteID(number))
			}
			b.Merge()
			if round == 0 {
				w.size.lookups, w.size.hits = 0, 0
			}
			if round == 9 && w.size.lookups > 0 {
				w.size.hits *= judgedLookups/w.size.lookups + 1
				w.size.lookups *= judgedLookups/w.size.lookups + 1
			}
			db.Commit(Applied{Index: db.Published() + 1})
		}
	}
	judgeAfter(2500)
	if w.cacheLimit() != full || !w.isCacheFull() {
		t.Fatalf("with rows that nearly fit, the cache has %d of %d bytes", w.cached, w.cacheLimit())
	}
	judgeAfter(20_000)
	known := &w.tables[a.schema.rank(a.notes.bucket)].known
	if w.cached > full/shrunkShare || len(known.slots) > 8*known.count {
		t.Fatalf("with far more rows, the cache keeps %d bytes, in %d rows and %d slots", w.cached, known.count, len(known.slots))
	}
	for range shrunkJudgements {
		judgeAfter(2000)
	}
	judgeAfter(2000)
	if w.cached < full/2 {
		t.Errorf("when the rows fit again, the cache keeps only %d bytes", w.cached)
	}
}

package store

import (
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
)

func TestPreloadedRowsAreThoseThatGetWouldRead(t *testing.T) {
	t.Parallel()
	a, db := largeTable(t)
	b := db.Begin()
	defer b.Discard()
	a.notes.Put(b, visit{ID: string(noteID(0)), City: "changed"})
	a.notes.Delete(b, noteID(100))
	var keys []ID
	for number := 0; number < largeTableRows+1000; number += 100 {
		keys = append(keys, noteID(number), noteID(number))
	}
	a.notes.Preload(b, keys)
	set := a.notes.untyped.cells(b)
	if set.known.count != len(keys)/2 {
		t.Errorf("the writer knows %d rows, want %d", set.known.count, len(keys)/2)
	}
	for number := 0; number < largeTableRows+1000; number += 100 {
		want := fmt.Sprintf("%0100d", number)
		if number == 0 {
			want = "changed"
		}
		if number == 100 || number >= largeTableRows {
			want = ""
		}
		if got, found := a.notes.Get(b, noteID(number)); got.City != want || found != (want != "") {
			t.Errorf("row %d is %q, %t; want %q", number, got.City, found, want)
		}
	}
}

func TestATableIsColdWhileItsRowsAreMissed(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	a, db := largeTable(t)
	for _, wantCold := range []bool{true, false} {
		b := db.Begin()
		for number := range 100 {
			a.notes.Get(b, noteID(number))
		}
		if a.notes.IsCold(b) != wantCold {
			t.Errorf("cold is %t", !wantCold)
		}
		b.Merge()
	}
	db.Commit(Applied{Index: db.Published() + 1})
}

func TestDamageThatAHelperMeetsReachesTheWriter(t *testing.T) {
	t.Parallel()
	const count = 100 * jobsPerTurn
	for _, damaged := range []int{jobsPerTurn - 1, count/2 - 1, count - 1} {
		var done atomic.Int64
		var got error
		func() {
			defer onCorruption(func(damage Corruption) { got = damage })
			inParallel(count, func(i int) {
				done.Add(1)
				if i == damaged {
					Corrupt("notes", nil, errChecksum)
				}
			})
		}()
		if !errors.Is(got, errChecksum) || done.Load() != count {
			t.Errorf("job %d: got %v after %d jobs", damaged, got, done.Load())
		}
	}
}

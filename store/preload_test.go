package store

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"testing"

	"coffer/node/tools/testenv"
)

// preloadNotes preloads one note for each item.
func (a *atlas) preloadNotes(b *Batch, numbers []int) *Preloading {
	return StartPreloading(b, len(numbers), func(p *Preloader, from, to int) {
		var keys []ID
		for _, number := range numbers[from:to] {
			keys = append(keys, noteID(number))
		}
		a.notes.Preload(p, keys)
	})
}

func TestPreloadedRowsAreThoseThatGetWouldRead(t *testing.T) {
	t.Parallel()
	a, db := largeTable(t)
	b := db.Begin()
	defer b.Discard()
	a.notes.Put(b, visit{ID: string(noteID(0)), City: "changed"})
	a.notes.Delete(b, noteID(100))
	var numbers []int
	for number := 0; number < largeTableRows+1000; number += 100 {
		numbers = append(numbers, number, number)
	}
	preloading := a.preloadNotes(b, numbers)
	defer preloading.Stop()
	set := a.notes.untyped.cells(b)
	for item, number := range numbers {
		preloading.Reach(item)
		if set.find(noteID(number).appendKey(nil)) == nil {
			t.Fatalf("row %d was not preloaded", number)
		}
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

// The rows outgrow both levels of the cache, and most commands change a row that is being preloaded for a later item.
func TestAPreloadedRowNeverHidesAWrite(t *testing.T) {
	t.Parallel()
	const rows, items = 3000, 5 * partItems
	random := rand.New(rand.NewPCG(testenv.Seed(t), 0))
	a, db := largeTable(t)
	db.options.CacheBytes = 32 << 10
	cities := make([]string, rows)
	for number := range cities {
		cities[number] = fmt.Sprintf("%0100d", number)
	}
	for command := range 120 {
		numbers := make([]int, items)
		for item := range numbers {
			numbers[item] = random.IntN(rows)
		}
		b := db.Begin()
		changed := a.changeNotes(t, b, numbers, numbers[:random.IntN(items+1)], cities, fmt.Sprint("city ", command))
		if random.IntN(4) == 0 {
			b.Discard()
		} else {
			b.Merge()
			cities = changed
		}
		if random.IntN(2) == 0 {
			db.Commit(Applied{Index: db.Published() + 1})
		}
	}
	db.Commit(Applied{Index: db.Published() + 1})
	if cached := db.write.overflow.places.count; cached < rows/10 {
		t.Errorf("the second level has only %d of %d rows", cached, rows)
	}
}

// changeNotes preloads some notes and reads the first of them. It changes a third of those and deletes another third.
func (a *atlas) changeNotes(t *testing.T, b *Batch, preloaded, reached []int, before []string, city string) (after []string) {
	t.Helper()
	after = append(after, before...)
	preloading := a.preloadNotes(b, preloaded)
	defer preloading.Stop()
	for item, number := range reached {
		preloading.Reach(item)
		if got, _ := a.notes.Get(b, noteID(number)); got.City != after[number] {
			t.Fatalf("%s, item %d: row %d is %q, want %q", city, item, number, got.City, after[number])
		}
		switch item % 3 {
		case 0:
			after[number] = city
			a.notes.Put(b, visit{ID: string(noteID(number)), City: city})
		case 1:
			after[number] = ""
			a.notes.Delete(b, noteID(number))
		}
	}
	return after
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

func TestDamageThatAPreloaderMeetsReachesTheWriterAtItsPart(t *testing.T) {
	t.Parallel()
	const items = 20 * partItems
	a := newAtlas(t)
	db := a.open(t, filepath.Join(t.TempDir(), "state.db"), 1<<20)
	defer mustClose(t, db)
	for _, damaged := range []int{0, items / 2, items - partItems} {
		b := db.Begin()
		reached := 0
		var got error
		func() {
			defer onCorruption(func(damage Corruption) { got = damage })
			preloading := StartPreloading(b, items, func(_ *Preloader, from, _ int) {
				if from == damaged {
					Corrupt("notes", nil, errChecksum)
				}
			})
			defer preloading.Stop()
			for ; reached < items; reached++ {
				preloading.Reach(reached)
			}
		}()
		b.Discard()
		if !errors.Is(got, errChecksum) || reached != damaged {
			t.Errorf("with damage at item %d, the writer got %v at item %d", damaged, got, reached)
		}
	}
	db.Commit(Applied{Index: db.Published() + 1})
}

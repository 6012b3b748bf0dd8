package store

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
)

func TestACachedRowIsCurrentOrAbsent(t *testing.T) {
	t.Parallel()
	const seed, steps = 5, 100_000
	random := rand.New(rand.NewPCG(seed, 0))
	cache := newEncodedCache(0)
	current := [2]map[string][]byte{{}, {}}
	hits := 0
	for step := range steps {
		r := rank(random.IntN(len(current)))
		key := fmt.Append(nil, random.IntN(2000))
		want := current[r][string(key)]
		got, found := cache.get(r, cellFor(key))
		switch {
		case found && !bytes.Equal(got, want):
			t.Fatalf("seed %d, step %d: the cache has %q, want %q", seed, step, got, want)
		case found:
			hits++
			used := len(cache.segments[cache.current])
			cache.add(r, key, want)
			if len(cache.segments[cache.current]) != used {
				t.Fatalf("seed %d, step %d: the cache has added a row that it had", seed, step)
			}
		case want != nil:
			cache.add(r, key, want)
		}
		var row []byte
		if random.IntN(8) > 0 {
			row = fmt.Appendf(nil, "%0*d", random.IntN(minSegmentBytes), step)
		}
		current[r][string(key)] = row
		cache.update(r, cellFor(key), row)
	}
	if hits < steps/10 || hits > steps/2 {
		t.Errorf("%d of %d rows were cached, but about a quarter fit", hits, steps)
	}
}

func TestTheWriterReadsItsOwnWritesToRowsThatOutgrowItsCache(t *testing.T) {
	t.Parallel()
	const rows = 500
	a, db := largeTable(t)
	db.options.CacheBytes = 8 << 10
	want := map[int]string{}
	for number := range rows {
		want[number] = fmt.Sprintf("%0100d", number)
	}
	for round := range 12 {
		b := db.Begin()
		for number := range rows {
			turn := (number + round) % 4
			if turn == 0 {
				want[number] = strings.Repeat("x", 1+number*round%150)
				a.notes.Put(b, visit{ID: string(noteID(number)), City: want[number]})
			}
			if turn == 2 && number%3 == 0 {
				delete(want, number)
				a.notes.Delete(b, noteID(number))
			}
			if got, _ := a.notes.Get(b, noteID(number)); got.City != want[number] {
				t.Fatalf("round %d: row %d is %q, want %q", round, number, got.City, want[number])
			}
		}
		b.Merge()
		b = db.Begin()
		a.notes.Put(b, visit{ID: string(noteID(round)), City: "refused"})
		b.Discard()
		db.Commit(Applied{Index: db.Published() + 1})
	}
	if cached := db.write.overflow.places.count; cached < rows/2 {
		t.Errorf("the second level has %d of %d rows", cached, rows)
	}
}

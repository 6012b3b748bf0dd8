package store

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
)

func cellFor(key []byte) *cell { return &cell{key: key, hash: cellHash(key)} }

func TestTheCellIndexFindsWhatAMapFinds(t *testing.T) {
	t.Parallel()
	// Few keys make small tables, in which many lookups wrap around the end.
	for seed := range uint64(200) {
		random := rand.New(rand.NewPCG(seed, 0))
		index := newCellIndex()
		model := map[string]*cell{}
		for step := range 1000 {
			key := fmt.Sprint(seed, random.Uint64N(4+seed))
			c := index.find([]byte(key))
			if c != model[key] {
				t.Fatalf("seed %d, step %d: %q finds %p, want %p", seed, step, key, c, model[key])
			}
			if c == nil {
				model[key] = cellFor([]byte(key))
				index.add(model[key])
				continue
			}
			delete(model, key)
			index.remove(c)
		}
		if listed := len(slices.Collect(index.all())); listed != len(model) || index.count != len(model) {
			t.Fatalf("seed %d: the index lists %d cells and counts %d, want %d", seed, listed, index.count, len(model))
		}
	}
}

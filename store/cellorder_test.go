package store

import (
	"bytes"
	"math/rand/v2"
	"slices"
	"testing"

	"coffer/node/tools/testenv"
)

func TestCellsAreSortedAsTheirKeys(t *testing.T) {
	seed := testenv.Seed(t)
	random := rand.New(rand.NewPCG(seed, 0))
	// Few different bytes give keys that are equal far into them, or end where others have a zero.
	someBytes := func(most int) []byte {
		drawn := make([]byte, random.IntN(most+1))
		for i := range drawn {
			drawn[i] = []byte{0, 0, 0, 1, 255}[random.IntN(5)]
		}
		return drawn
	}
	for range 2000 {
		shared := someBytes(12)
		var cells []*cell
		var want, got [][]byte
		for range random.IntN(30) {
			key := slices.Concat(shared, someBytes(14))
			cells = append(cells, &cell{key: key})
			want = append(want, key)
		}
		slices.SortFunc(want, bytes.Compare)
		for _, c := range sortCells(nil, cells) {
			got = append(got, c.key)
		}
		if !slices.EqualFunc(got, want, bytes.Equal) {
			t.Fatalf("seed %d: got %x, want %x", seed, got, want)
		}
	}
}

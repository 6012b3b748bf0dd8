package runs

import (
	"bytes"
	"math/rand/v2"
	"slices"
	"testing"

	"coffer/node/tools/testenv"
)

// A wrong place would ask another filter, which denies a key that the run has. The keys have few
// different bytes, zero among them, so that they often are the start of one another or abbreviate alike.
func TestTheFilterIndexSearchesLikeAListOfKeys(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(testenv.Seed(t), 0))
	text := func(maxLength int) []byte {
		key := make([]byte, random.IntN(maxLength+1))
		for i := range key {
			key[i] = []byte{0, 0, 0, 1, 0xff}[random.IntN(5)]
		}
		return key
	}
	for range repeats(300) {
		prefix := text(12)
		var index filterIndex
		for range random.IntN(40) {
			index.lastKeys = append(index.lastKeys, slices.Concat(prefix, text(12)))
		}
		slices.SortFunc(index.lastKeys, bytes.Compare)
		index.lastKeys = slices.CompactFunc(index.lastKeys, bytes.Equal)
		index.abbreviate()

		asked := slices.Clone(index.lastKeys)
		for range 40 {
			asked = append(asked, slices.Concat(prefix, text(12)), slices.Concat(prefix[:random.IntN(len(prefix)+1)], text(3)))
		}
		for _, key := range asked {
			want, _ := slices.BinarySearchFunc(index.lastKeys, key, bytes.Compare)
			if got := index.search(key); got != want {
				t.Fatalf("%x is at %d of %x, want %d", key, got, index.lastKeys, want)
			}
		}
	}
}

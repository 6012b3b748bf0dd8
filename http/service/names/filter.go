package names

import "hash/maphash"

// filter is a Bloom filter of the words of one customer. For a name of three words it admits
// about one other word in 10,000.
type filter [2]uint64

const (
	filterBits  = 128
	bitsPerWord = 4
)

func filterOf(seed maphash.Seed, words []string) (f filter) {
	for _, word := range words {
		hash := maphash.String(seed, word)
		for range bitsPerWord {
			bit := hash % filterBits
			f[bit/64] |= 1 << (bit % 64)
			hash /= filterBits
		}
	}
	return f
}

func (f filter) admits(query filter) bool {
	return f[0]&query[0] == query[0] && f[1]&query[1] == query[1]
}

package runs

import (
	"bytes"
	"encoding/binary"
	"slices"
)

// filterIndex finds the filters of one run without a search in the file. It holds the last key of each
// filter, and is valid until the transaction ends. The lines of the filters stay in the file.
type filterIndex struct {
	filters  []filter
	lastKeys [][]byte
	// All of those keys begin with prefix. The eight bytes behind it lie side by side in abbreviations,
	// so that most searches read no key.
	prefix        []byte
	abbreviations []uint64
}

func readFilterIndex(filters series) *filterIndex {
	index := new(filterIndex)
	for p := filters.find(nil); !p.isEnd(); p = filters.after(&p) {
		index.lastKeys = append(index.lastKeys, bytes.Clone(p.high)) // Later damage to the file must not move a verified bound.
		index.filters = append(index.filters, filters.filterOf(&p))
	}
	index.abbreviate()
	return index
}

func (x *filterIndex) abbreviate() {
	if len(x.lastKeys) == 0 {
		return
	}
	first, last := x.lastKeys[0], x.lastKeys[len(x.lastKeys)-1]
	common := 0
	for common < min(len(first), len(last)) && first[common] == last[common] {
		common++
	}
	x.prefix = bytes.Clone(first[:common])
	x.abbreviations = make([]uint64, len(x.lastKeys))
	for i, key := range x.lastKeys {
		x.abbreviations[i] = abbreviationOf(key[common:])
	}
}

// abbreviationOf never orders two keys otherwise than their bytes do, but may be the same for both.
func abbreviationOf(key []byte) uint64 {
	var padded [8]byte
	copy(padded[:], key)
	return binary.BigEndian.Uint64(padded[:])
}

// find returns the filter that covers a key, which is empty behind the last key of the run.
func (x *filterIndex) find(key []byte) filter {
	at := x.search(key)
	if at == len(x.filters) {
		return filter{}
	}
	return x.filters[at]
}

// search returns the place of the first of the last keys that is not before key.
func (x *filterIndex) search(key []byte) int {
	rest, hasPrefix := bytes.CutPrefix(key, x.prefix)
	if !hasPrefix {
		if bytes.Compare(key, x.prefix) < 0 {
			return 0
		}
		return len(x.lastKeys)
	}
	at, isTie := slices.BinarySearch(x.abbreviations, abbreviationOf(rest))
	if !isTie {
		return at
	}
	further, _ := slices.BinarySearchFunc(x.lastKeys[at:], key, bytes.Compare)
	return at + further
}

package store

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"slices"
)

// placed is a cell in a sorted list. Comparing head decides nearly every comparison, so the sort seldom follows the pointer
// to the cell. Following those pointers is slow when a log entry has changed thousands of cells.
type placed struct {
	*cell
	head uint64 // the eight bytes of the key that follow the prefix common to the whole list
}

// sortCells fills an empty list with cells, in the order of their keys.
func sortCells(list []placed, cells []*cell) []placed {
	shared := sharedLength(cells)
	for _, c := range cells {
		var head [8]byte // Zero padding makes a short key sort before the longer keys that begin with it.
		copy(head[:], c.key[shared:])
		list = append(list, placed{cell: c, head: binary.BigEndian.Uint64(head[:])})
	}
	slices.SortFunc(list, func(a, b placed) int {
		if a.head != b.head {
			return cmp.Compare(a.head, b.head)
		}
		return bytes.Compare(a.key, b.key)
	})
	return list
}

// sharedLength returns the length of the longest common prefix of the cells' keys.
func sharedLength(cells []*cell) int {
	if len(cells) == 0 {
		return 0
	}
	shared := cells[0].key
	for _, c := range cells[1:] {
		for !bytes.HasPrefix(c.key, shared) {
			shared = shared[:len(shared)-1]
		}
	}
	return len(shared)
}

package store

import (
	"hash/maphash"
	"iter"
	"runtime"
)

// cellIndex finds the cells of a table by key. It is a hash table with linear probing. On a large ledger each log entry adds
// and removes thousands of cells, which would fill a Go map with tombstones that every lookup has to skip. Here a removal
// leaves no tombstone, and a lookup usually reads one cache line.
type cellIndex struct {
	slots []cellSlot // Their number is a power of two, and at most half are used.
	count int
}

type cellSlot struct {
	hash uint64
	cell *cell // nil in a free slot
}

const minCellSlots = 8

var cellSeed = maphash.MakeSeed()

func newCellIndex() cellIndex { return cellIndex{slots: make([]cellSlot, minCellSlots)} }

// wrap reduces a hash, or a position past the last slot, to a valid slot index.
func (x *cellIndex) wrap(at uint64) uint64 { return at & uint64(len(x.slots)-1) }

func cellHash(key []byte) uint64 { return maphash.Bytes(cellSeed, key) }

// find returns nil for an unknown key.
func (x *cellIndex) find(key []byte) *cell { return x.findHashed(key, cellHash(key)) }

func (x *cellIndex) findHashed(key []byte, hash uint64) *cell {
	for at := x.wrap(hash); ; at = x.wrap(at + 1) {
		slot := x.slots[at]
		if slot.cell == nil || slot.hash == hash && string(slot.cell.key) == string(key) {
			return slot.cell
		}
	}
}

// prefetch has the processor fetch the slots for some cells from memory, as encodedCache.prefetch does for its records.
func (x *cellIndex) prefetch(cells []*cell) {
	var touched uint64
	for _, c := range cells {
		touched += x.slots[x.wrap(c.hash)].hash
	}
	runtime.KeepAlive(touched)
}

// add inserts a cell that has its key and hash. The key must not be in the index yet.
func (x *cellIndex) add(c *cell) {
	x.count++
	if x.count > len(x.slots)/2 {
		x.resize(2 * len(x.slots))
	}
	x.place(cellSlot{c.hash, c})
}

// shrink halves the slots if few of them are used.
func (x *cellIndex) shrink() {
	if len(x.slots) > minCellSlots && x.count < len(x.slots)/8 {
		x.resize(len(x.slots) / 2)
	}
}

func (x *cellIndex) place(slot cellSlot) {
	at := x.wrap(slot.hash)
	for x.slots[at].cell != nil {
		at = x.wrap(at + 1)
	}
	x.slots[at] = slot
}

func (x *cellIndex) resize(slots int) {
	old := x.slots
	x.slots = make([]cellSlot, slots)
	for _, slot := range old {
		if slot.cell != nil {
			x.place(slot)
		}
	}
}

// remove deletes a cell, which must be in the index. Later cells of the same probe sequence shift back into the gap, so that
// no lookup stops early at an empty slot.
func (x *cellIndex) remove(c *cell) {
	gap := x.wrap(c.hash)
	for x.slots[gap].cell != c {
		if x.slots[gap].cell == nil {
			panic("store: the writer forgets a row that it does not know")
		}
		gap = x.wrap(gap + 1)
	}
	for at := x.wrap(gap + 1); x.slots[at].cell != nil; at = x.wrap(at + 1) {
		passesGap := x.wrap(at-x.slots[at].hash) >= x.wrap(at-gap)
		if passesGap {
			x.slots[gap] = x.slots[at]
			gap = at
		}
	}
	x.slots[gap] = cellSlot{}
	x.count--
}

// all iterates over the cells in the order of their slots. The caller must not add or remove any meanwhile.
func (x *cellIndex) all() iter.Seq[*cell] {
	return func(yield func(*cell) bool) {
		for _, slot := range x.slots {
			if slot.cell != nil && !yield(slot.cell) {
				return
			}
		}
	}
}

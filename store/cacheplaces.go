package store

// placeIndex finds the records of an encodedCache by their hashes. Like cellIndex, it is a hash table with linear probing, so a
// lookup usually reads one cache line, whose address follows from the hash alone. Of two rows with the same hash it keeps the
// later one, and the other is then no longer cached.
type placeIndex struct {
	slots []placeSlot // Their number is a power of two, and at most three quarters are used.
	count int
}

type placeSlot struct {
	hash  uint32
	place recordPlace // zero in a free slot
}

func newPlaceIndex() placeIndex { return placeIndex{slots: make([]placeSlot, minCellSlots)} }

func (x *placeIndex) wrap(at uint32) uint32 { return at & uint32(len(x.slots)-1) }

// slotOf returns the slot that has a hash, or else the free one that would get it.
func (x *placeIndex) slotOf(hash uint32) uint32 {
	at := x.wrap(hash)
	for x.slots[at].place != 0 && x.slots[at].hash != hash {
		at = x.wrap(at + 1)
	}
	return at
}

// get returns zero for an unknown hash.
func (x *placeIndex) get(hash uint32) recordPlace { return x.slots[x.slotOf(hash)].place }

func (x *placeIndex) set(hash uint32, place recordPlace) {
	if x.count >= len(x.slots)/4*3 {
		x.grow()
	}
	slot := &x.slots[x.slotOf(hash)]
	if slot.place == 0 {
		x.count++
	}
	*slot = placeSlot{hash, place}
}

func (x *placeIndex) grow() {
	old := x.slots
	x.slots = make([]placeSlot, 2*len(old))
	for _, slot := range old {
		if slot.place != 0 {
			x.slots[x.slotOf(slot.hash)] = slot
		}
	}
}

// delete removes a hash, which must be in the index. Later slots of the same probe sequence shift back into the gap.
func (x *placeIndex) delete(hash uint32) {
	gap := x.slotOf(hash)
	for at := x.wrap(gap + 1); x.slots[at].place != 0; at = x.wrap(at + 1) {
		passesGap := x.wrap(at-x.slots[at].hash) >= x.wrap(at-gap)
		if passesGap {
			x.slots[gap] = x.slots[at]
			gap = at
		}
	}
	x.slots[gap] = placeSlot{}
	x.count--
}

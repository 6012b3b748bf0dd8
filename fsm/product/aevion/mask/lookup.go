package mask

import (
	"iter"
	"sort"

	"coffer/store"
)

// Get returns a card of any owner. The caller checks who may see it.
func Get(r store.Reader, id store.ID) (Card, bool) { return cards.Get(r, id) }

// All iterates over the cards of all owners, in the order of their ids.
func All(r store.Reader, after store.Cursor) iter.Seq2[store.Cursor, Card] {
	return cards.Scan(r, store.All{}, after)
}

// GetCharge returns a charge of any card. The caller checks who may see it.
func GetCharge(r store.Reader, id store.ID) (Charge, bool) {
	c, _, ok := find(r, id)
	return c, ok
}

// ChargesFrom iterates over the charges of all cards in their order, from a number on, each with its number.
func ChargesFrom(r store.Reader, first uint64) iter.Seq2[uint64, Charge] {
	return func(yield func(uint64, Charge) bool) {
		for number, end := first, charges.Length(r); number < end; number++ {
			if !yield(number, charges.At(r, number)) {
				return
			}
		}
	}
}

// FirstChargeAt returns the number of the first charge at or after a time.
func FirstChargeAt(r store.Reader, t store.Time) uint64 {
	return uint64(sort.Search(int(charges.Length(r)), func(i int) bool { return charges.At(r, uint64(i)).At >= t }))
}

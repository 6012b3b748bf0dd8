package mask

import (
	"iter"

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

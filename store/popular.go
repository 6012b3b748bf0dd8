package store

import (
	"hash/maphash"
	"sync/atomic"
)

// Popular declares that nearly every request reads one of a few rows of the table, which seldom
// change. Views then share the decoded rows of the file, so no reader may change a list in one.
func (t *Table[K, T]) Popular() *Table[K, T] {
	t.popular = true
	return t
}

// popularRows are some rows of one table as one base has them.
type popularRows[K comparable, T any] [64]atomic.Pointer[popularRow[K, T]]

type popularRow[K comparable, T any] struct {
	key    K
	row    T
	exists bool
}

var popularSeed = maphash.MakeSeed()

func (t *Table[K, T]) loadPopular(v *View, key K) (T, bool) {
	r := v.db.schema.rank(t.bucket)
	if v.active.holds(r) || v.frozen.holds(r) {
		return t.load(v, key)
	}
	rows, ok := v.base.popular[r].Load().(*popularRows[K, T])
	if !ok {
		rows = new(popularRows[K, T])
		v.base.popular[r].Store(rows)
	}
	slot := &rows[maphash.Comparable(popularSeed, key)%uint64(len(rows))]
	known := slot.Load()
	if known == nil || known.key != key {
		known = &popularRow[K, T]{key: key}
		known.row, known.exists = t.load(v, key)
		slot.Store(known)
	}
	return known.row, known.exists
}

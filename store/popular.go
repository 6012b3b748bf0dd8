package store

import (
	"bytes"
	"hash/maphash"
	"sync/atomic"
)

// Popular declares that nearly every request reads one of a few rows of the table, which seldom
// change. Views then share the decoded rows of the file, so no reader may change a list in one.
func (t *Table[K, T]) Popular() *Table[K, T] {
	t.untyped.popular = true
	return t
}

// popularRows are some rows of one table as one base has them.
type popularRows [64]atomic.Pointer[popularRow]

type popularRow struct {
	key []byte
	row any // nil if there is none
}

var popularSeed = maphash.MakeSeed()

func (t *untypedTable) loadPopular(v *View, key []byte) any {
	r := v.db.schema.rank(t.bucket)
	if v.active.holds(r) || v.frozen.holds(r) {
		return t.load(v, key)
	}
	rows, ok := v.base.popular[r].Load().(*popularRows)
	if !ok {
		rows = new(popularRows)
		v.base.popular[r].Store(rows)
	}
	slot := &rows[maphash.Bytes(popularSeed, key)%uint64(len(rows))]
	known := slot.Load()
	if known == nil || !bytes.Equal(known.key, key) {
		known = &popularRow{key: bytes.Clone(key), row: t.load(v, key)}
		slot.Store(known)
	}
	return known.row
}

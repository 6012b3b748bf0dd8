package store

import (
	"bytes"
	"hash/maphash"
	"sync/atomic"
)

// Popular declares that the table has a few rows that seldom change, and that nearly every request reads one of them. Views
// then cache the decoded rows of the file and share them, so a reader must not modify a slice in such a row.
func (t *Table[K, T]) Popular() *Table[K, T] {
	t.untyped.popular = true
	return t
}

// popularRows caches decoded rows of one table for one base. A key's hash selects its slot.
type popularRows [64]atomic.Pointer[popularRow]

type popularRow struct {
	key []byte
	row any // nil if the table has no row with this key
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

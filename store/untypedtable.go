package store

import "iter"

// untypedTable is a Table without its types. A key is its encoded bytes. A row is a pointer to
// the table's type of row, and nil where there is none. A row that a method returns belongs to
// the store: the caller copies it before it reads or writes the table again, and never changes it.
type untypedTable struct {
	bucket *bucket
	rowKind
	keyOf   func(dst []byte, row any) []byte // appends the row's primary key
	indexes []*untypedIndex
	popular bool // see Table.Popular
}

func newUntypedTable(name string, kind bucketKind, rows rowKind, keyOf func([]byte, any) []byte) *untypedTable {
	return &untypedTable{bucket: newBucketOf(rows.typ, name, kind), rowKind: rows, keyOf: keyOf}
}

func (t *untypedTable) buckets() []*bucket {
	all := []*bucket{t.bucket}
	for _, index := range t.indexes {
		all = append(all, index.bucket)
	}
	return all
}

// usualKey is a buffer size that fits nearly every key.
const usualKey = 96

// keyRoom returns an empty buffer in which to encode the key for one call. A batch returns the same buffer every time, so
// the key is valid only until the next table access. A view is shared by many goroutines, so it gets a new buffer each time.
func keyRoom(r Reader) []byte {
	if b := r.batch(); b != nil {
		return b.keys.asked[:0]
	}
	return make([]byte, 0, usualKey)
}

func (t *untypedTable) get(r Reader, key []byte) any {
	b := r.batch()
	if b == nil && t.popular {
		return t.loadPopular(r.layers(), key)
	}
	if b == nil {
		return t.load(r.layers(), key)
	}
	set := t.cells(b)
	c := set.find(key)
	if c == nil {
		c = t.loadCell(set, key)
		set.noteMiss(c)
	} else {
		set.noteHit(c)
	}
	return c.value()
}

// loadCell adds a new cell for key to the cache and returns it. The cell holds the stored row, if there is one.
func (t *untypedTable) loadCell(set *cells, key []byte) *cell {
	c := set.blank(key)
	uncached := t.fillCell(c, set.overflow, set.owner.under)
	set.admit(c, uncached)
	return c
}

// fillCell loads the row of a blank cell. It modifies nothing else, so several goroutines may each fill their
// own cell concurrently. It returns the sealed row if that came from the layers rather than from the encodedCache.
func (t *untypedTable) fillCell(c *cell, cache *encodedCache, under *View) (uncached []byte) {
	sealed, found := cache.get(under.db.schema.rank(t.bucket), c)
	if !found {
		sealed, found = under.get(t.bucket, c.key)
		uncached = sealed
	}
	if found {
		t.decodeInto(c.row, c.key, sealed)
		c.exists = true
		c.encoded = int32(len(sealed))
	}
	return uncached
}

func (t *untypedTable) load(v *View, key []byte) any {
	sealed, ok := v.get(t.bucket, key)
	if !ok {
		return nil
	}
	return t.decode(key, sealed)
}

// decode reads one sealed row. Damage is a Corruption.
func (t *untypedTable) decode(key, sealed []byte) any {
	row := t.newRow()
	t.decodeInto(row, key, sealed)
	return row
}

func (t *untypedTable) decodeInto(empty any, key, sealed []byte) {
	if err := Decode(t.bucket.mustOpen(key, sealed), empty); err != nil {
		Corrupt(t.bucket.name, key, err)
	}
}

// incoming returns a scratch row, which the caller overwrites completely and passes to put. Reusing it saves an allocation.
func (t *untypedTable) incoming(w Writer) any {
	b := w.writable()
	if b.lacks(t.bucket) {
		return t.newRow()
	}
	return t.cells(b).incoming
}

// changeKind is what the caller of put promises about a row.
type changeKind uint8

const (
	anyChange     changeKind = iota
	sameIndexKeys            // If the row exists, no field that an index reads has changed.
	unusedKey                // The table has no row under that key.
)

// put stores a copy of row and updates the indexes. With sameIndexKeys, it skips the indexes if the row already exists.
func (t *untypedTable) put(w Writer, row any, kind changeKind) {
	b := w.writable()
	if b.lacks(t.bucket) {
		return
	}
	if t.bucket.members > b.version {
		Trim(row, b.version)
	}
	set := t.cells(b)
	c := t.open(b, set, t.keyOf(keyRoom(b), row), kind)
	if kind != sameIndexKeys || !c.exists {
		t.reindex(b, c, row)
	}
	set.replace(c, row)
}

func (t *untypedTable) delete(w Writer, key []byte) {
	b := w.writable()
	if b.lacks(t.bucket) {
		return
	}
	set := t.cells(b)
	c := t.open(b, set, key, anyChange)
	t.reindex(b, c, nil)
	set.replace(c, nil)
}

// open returns the cell for key, after saving its content so that the command can be undone. If the table has indexes, the
// cell holds the current row, which is needed to find the old index entries.
func (t *untypedTable) open(b *Batch, set *cells, key []byte, kind changeKind) *cell {
	c := set.find(key)
	absent := c == nil
	if absent || !c.exists {
		checkLength(t.bucket, key)
	}
	switch {
	case absent && len(t.indexes) > 0 && kind != unusedKey:
		c = t.loadCell(set, key)
		c.read = c.exists // a new row may never be asked for
	case absent:
		c = set.add(set.blank(key))
	}
	set.save(b, c, absent)
	return c
}

func (t *untypedTable) reindex(b *Batch, c *cell, after any) {
	for _, index := range t.indexes {
		if covers(b, t.bucket, index.bucket, c.key) {
			index.update(b, c.key, c.value(), after)
		}
	}
}

func (t *untypedTable) scan(order Order, r Reader, prefix Prefix, after Cursor) iter.Seq2[Cursor, any] {
	return func(yield func(Cursor, any) bool) {
		start := prefix.appendKey(nil)
		for key, sealed := range t.scanRows(order, r, start, after) {
			if !yield(Cursor(key[len(start):]), t.decode(key, sealed)) {
				return
			}
		}
	}
}

// scanRows merges the rows this batch has touched over the layers below.
func (t *untypedTable) scanRows(order Order, r Reader, prefix []byte, after Cursor) iter.Seq2[[]byte, []byte] {
	b := r.batch()
	if b == nil {
		return r.layers().scanIn(order, t.bucket, prefix, after, nil)
	}
	set := b.tables[b.db.schema.rank(t.bucket)]
	if set == nil || len(set.changed) == 0 {
		return r.layers().scanIn(order, t.bucket, prefix, after, nil)
	}
	return b.under.scanIn(order, t.bucket, prefix, after, set.overlay(t.bucket))
}

// cells returns the writer's cache of this table's rows, and creates it on first use.
func (t *untypedTable) cells(b *Batch) *cells {
	r := b.db.schema.rank(t.bucket)
	if b.tables[r] == nil {
		b.tables[r] = newCells(b, r, &t.rowKind)
	}
	return b.tables[r]
}

package store

import (
	"bytes"
	"errors"
	"fmt"
	"iter"
	"reflect"
)

// untypedIndex is an Index or a Unique without its types. Keys and rows are as in untypedTable.
type untypedIndex struct {
	bucket  *bucket
	table   *untypedTable
	unique  bool
	keyType reflect.Type
	keyOf   func(dst []byte, row any) (key []byte, indexed bool) // appends the row's index key
	skip    func(entry []byte) (rest []byte, ok bool)            // returns what follows an index key
}

func (t *untypedTable) addIndex(name string, keyType reflect.Type, keyOf func([]byte, any) ([]byte, bool), skip func([]byte) ([]byte, bool)) *untypedIndex {
	index := &untypedIndex{bucket: newIndexBucket(t.bucket, name), table: t, keyType: keyType, keyOf: keyOf, skip: skip}
	t.indexes = append(t.indexes, index)
	return index
}

// noValue is the value of an entry in a non-unique index, whose key holds all the information. A nil value would mean
// deletion.
var noValue = []byte{}

// entryKey appends the key of a row's entry. That is the index key, and unless the index is
// unique the primary key follows it. A row that is nil has no entry.
func (x *untypedIndex) entryKey(dst []byte, row any, primary []byte) (key []byte, indexed bool) {
	if row == nil {
		return nil, false
	}
	key, indexed = x.keyOf(dst, row)
	if !indexed || x.unique {
		return key, indexed
	}
	return append(key, primary...), true
}

// entryValue is the primary key for a unique index, and empty otherwise.
func (x *untypedIndex) entryValue(primary []byte) []byte {
	if x.unique {
		return bytes.Clone(primary)
	}
	return noValue
}

// update adds, moves or removes a row's index entry when the row changes from before to after; either may be nil. It panics
// if another row already holds the new key of a unique index.
func (x *untypedIndex) update(b *Batch, primary []byte, before, after any) {
	rank := b.db.schema.rank(x.bucket)
	newKey, has := x.entryKey(appendRank(b.keys.after[:0], rank), after, primary)
	if has && x.unique {
		holder, taken := b.indexed(x.bucket, newKey[rankLength:])
		if taken && !bytes.Equal(holder, primary) {
			panic(fmt.Sprintf("store: a second row for a key of the unique index %s", x.bucket.name))
		}
	}
	oldKey, had := x.entryKey(appendRank(b.keys.before[:0], rank), before, primary)
	if had && has && bytes.Equal(oldKey, newKey) {
		return
	}
	if had {
		b.index.remove(string(oldKey))
	}
	if has {
		checkLength(x.bucket, newKey)
		b.index.put(string(newKey), x.entryValue(primary))
	}
}

// indexed returns the value of an index entry as this batch sees it.
func (b *Batch) indexed(declared *bucket, key []byte) (value []byte, found bool) {
	if entriesOf(b.index).Len() > 0 {
		ranked := append(appendRank(nil, b.db.schema.rank(declared)), key...)
		if value, found := b.index.get(textOf(ranked)); found {
			return value, value != nil
		}
	}
	sealed, found := b.under.get(declared, key)
	if !found {
		return nil, false
	}
	return declared.mustOpen(key, sealed), true
}

// get returns the one row of a unique index with this key.
func (x *untypedIndex) get(r Reader, key []byte) any {
	mustBeReady(r, x.table.bucket, x.bucket)
	primary, found := x.primary(r, key)
	if !found {
		return nil
	}
	return x.row(r, key, primary)
}

func (x *untypedIndex) primary(r Reader, key []byte) (primary []byte, found bool) {
	if b := r.batch(); b != nil {
		return b.indexed(x.bucket, key)
	}
	sealed, found := r.layers().get(x.bucket, key)
	if !found {
		return nil, false
	}
	return x.bucket.mustOpen(key, sealed), true
}

var errDangling = errors.New("the index names a row that does not exist")

// row returns the row that an index entry points to. It panics with a Corruption if the row does not exist.
func (x *untypedIndex) row(r Reader, entry, primary []byte) any {
	row := x.table.get(r, primary)
	if row == nil {
		Corrupt(x.bucket.name, entry, errDangling)
	}
	return row
}

func (x *untypedIndex) scan(order Order, r Reader, prefix Prefix, after Cursor) iter.Seq2[Cursor, any] {
	return func(yield func(Cursor, any) bool) {
		mustBeReady(r, x.table.bucket, x.bucket)
		start := prefix.appendKey(nil)
		for entry, sealed := range scanIndex(order, r, x.bucket, start, after) {
			x.bucket.mustOpen(entry, sealed)
			primary, ok := x.skip(entry)
			if !ok {
				Corrupt(x.bucket.name, entry, errDangling)
			}
			if !yield(Cursor(entry[len(start):]), x.row(r, entry, primary)) {
				return
			}
		}
	}
}

// keys iterates over the keys of the entries that begin with prefix.
func (x *untypedIndex) keys(r Reader, prefix Prefix, after Cursor) iter.Seq[[]byte] {
	return func(yield func([]byte) bool) {
		mustBeReady(r, x.table.bucket, x.bucket)
		for entry, sealed := range scanIndex(Ascending, r, x.bucket, prefix.appendKey(nil), after) {
			x.bucket.mustOpen(entry, sealed)
			if !yield(entry) {
				return
			}
		}
	}
}

func scanIndex(order Order, r Reader, declared *bucket, prefix []byte, after Cursor) iter.Seq2[[]byte, []byte] {
	var above []item
	if b := r.batch(); b != nil && entriesOf(b.index).Len() > 0 {
		above = b.indexOverlay(declared, prefix)
	}
	return r.layers().scanIn(order, declared, prefix, after, above)
}

// indexOverlay returns this batch's changes to the index entries that begin with prefix, in the form that a scan needs:
// sealed, and with a nil value for a deleted entry.
func (b *Batch) indexOverlay(declared *bucket, prefix []byte) []item {
	var rows []item
	start := append(appendRank(nil, b.db.schema.rank(declared)), prefix...)
	b.index.each(string(start), func(key string, value []byte) {
		above := item{key: key[rankLength:]}
		if value != nil {
			above.value = declared.appendSealed(nil, []byte(above.key), value)
		}
		rows = append(rows, above)
	})
	return rows
}

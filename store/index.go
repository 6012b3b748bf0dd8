package store

import (
	"iter"
	"reflect"
)

// Index orders the rows of a table by a second key. An index function that
// answers false leaves its row out, so an index may be sparse.
type Index[K Key[K], T any, X Key[X]] struct {
	bucket  *bucket
	untyped *untypedIndex
}

// Unique is an index with at most one row per key.
type Unique[K Key[K], T any, X Key[X]] struct {
	bucket  *bucket
	untyped *untypedIndex
}

// AddIndex declares an index on a table.
func AddIndex[K Key[K], T any, X Key[X]](t *Table[K, T], name string, of func(*T) (X, bool)) *Index[K, T, X] {
	untyped := t.untyped.addIndex(name, reflect.TypeFor[X](), indexKeyOf(of), skipKey[X])
	return &Index[K, T, X]{bucket: untyped.bucket, untyped: untyped}
}

// AddUnique declares a unique index on a table. A second row of one key is a
// programming error and panics: handlers look before they write.
func AddUnique[K Key[K], T any, X Key[X]](t *Table[K, T], name string, of func(*T) (X, bool)) *Unique[K, T, X] {
	untyped := t.untyped.addIndex(name, reflect.TypeFor[X](), indexKeyOf(of), skipKey[X])
	untyped.unique = true
	return &Unique[K, T, X]{bucket: untyped.bucket, untyped: untyped}
}

func indexKeyOf[T any, X Key[X]](of func(*T) (X, bool)) func([]byte, any) ([]byte, bool) {
	return func(dst []byte, row any) ([]byte, bool) {
		key, indexed := of(row.(*T))
		if !indexed {
			return nil, false
		}
		return key.appendKey(dst), true
	}
}

// Get returns the one row with this index key.
func (x *Unique[K, T, X]) Get(r Reader, key X) (row T, ok bool) {
	found, ok := x.untyped.get(r, key.appendKey(nil)).(*T)
	if ok {
		row = *found
	}
	return row, ok
}

// Scan visits the rows whose index key starts with prefix, in index order,
// from after the cursor on.
func (x *Index[K, T, X]) Scan(r Reader, prefix Prefix, after Cursor) iter.Seq2[Cursor, T] {
	return typedRows[T](x.untyped.scan(Ascending, r, prefix, after))
}

// ScanIn is Scan in either order.
func (x *Index[K, T, X]) ScanIn(order Order, r Reader, prefix Prefix, after Cursor) iter.Seq2[Cursor, T] {
	return typedRows[T](x.untyped.scan(order, r, prefix, after))
}

// Keys visits the index keys and primary keys below prefix without reading
// the rows.
func (x *Index[K, T, X]) Keys(r Reader, prefix Prefix, after Cursor) iter.Seq2[X, K] {
	return typedKeys[X, K](x.bucket, x.untyped.keys(r, prefix, after))
}

func typedKeys[X Key[X], K Key[K]](index *bucket, entries iter.Seq[[]byte]) iter.Seq2[X, K] {
	return func(yield func(X, K) bool) {
		entries(func(entry []byte) bool {
			keys, rest, ok := Pair[X, K]{}.cutKey(entry)
			if !ok || len(rest) > 0 {
				Corrupt(index.name, entry, errDangling)
			}
			return yield(keys.First, keys.Second)
		})
	}
}

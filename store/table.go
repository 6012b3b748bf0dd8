package store

import "iter"

// Table holds rows of type T under primary keys of type K. Rows are values:
// what Get returns is the caller's, and only Put changes the table.
//
// The compiler copies every method of a Table for each type of row. So these methods only
// convert, and the logic exists once, in untypedTable.
type Table[K Key[K], T any] struct {
	bucket  *bucket
	untyped *untypedTable
}

// NewTable declares a table. The name is permanent: it is part of the file and
// of every digest.
func NewTable[K Key[K], T any](name string, key func(*T) K) *Table[K, T] {
	untyped := newUntypedTable(name, rowBucket, rowKindOf[T](), func(dst []byte, row any) []byte {
		return key(row.(*T)).appendKey(dst)
	})
	return &Table[K, T]{bucket: untyped.bucket, untyped: untyped}
}

// Dense declares that new rows mostly come at the end of a long run of keys, such as an account's.
// Its pages are then filled before they are split. It changes the size of the file, never a result.
func (t *Table[K, T]) Dense() *Table[K, T] {
	t.bucket.dense = true
	return t
}

func (t *Table[K, T]) shape() shape { return t.untyped }

// Get returns the row under key.
func (t *Table[K, T]) Get(r Reader, key K) (row T, ok bool) {
	found, ok := t.untyped.get(r, key.appendKey(keyRoom(r))).(*T)
	if ok {
		row = *found
	}
	return row, ok
}

// Has tells whether a row exists.
func (t *Table[K, T]) Has(r Reader, key K) bool {
	return t.untyped.get(r, key.appendKey(keyRoom(r))) != nil
}

// Put writes row under its own key and updates every index.
func (t *Table[K, T]) Put(w Writer, row T) {
	incoming := t.untyped.incoming(w)
	*incoming.(*T) = row
	t.untyped.put(w, incoming, anyChange)
}

// Insert is Put for a row under a key that the table has never had, such as one that contains the command's time.
// It saves the search for an older row. If there is one after all, its index entries stay, and Check reports them.
func (t *Table[K, T]) Insert(w Writer, row T) {
	incoming := t.untyped.incoming(w)
	*incoming.(*T) = row
	t.untyped.put(w, incoming, unusedKey)
}

// Amend is Put for a caller who has changed no member that an index of the table reads. The entries
// of a row that exists stay as they are, which spares a busy row the cost of computing them twice.
func (t *Table[K, T]) Amend(w Writer, row *T) {
	incoming := t.untyped.incoming(w)
	*incoming.(*T) = *row
	t.untyped.put(w, incoming, sameIndexKeys)
}

// Delete removes the row under key and its index entries, if it is there.
func (t *Table[K, T]) Delete(w Writer, key K) {
	t.untyped.delete(w, key.appendKey(keyRoom(w)))
}

// Scan visits the rows whose primary key starts with prefix, in key order,
// from after the cursor on.
func (t *Table[K, T]) Scan(r Reader, prefix Prefix, after Cursor) iter.Seq2[Cursor, T] {
	return typedRows[T](t.untyped.scan(Ascending, r, prefix, after))
}

// ScanIn is Scan in either order.
func (t *Table[K, T]) ScanIn(order Order, r Reader, prefix Prefix, after Cursor) iter.Seq2[Cursor, T] {
	return typedRows[T](t.untyped.scan(order, r, prefix, after))
}

// typedRows hands out copies of the rows of an untyped scan.
func typedRows[T any](rows iter.Seq2[Cursor, any]) iter.Seq2[Cursor, T] {
	return func(yield func(Cursor, T) bool) {
		rows(func(cursor Cursor, row any) bool { return yield(cursor, *row.(*T)) })
	}
}

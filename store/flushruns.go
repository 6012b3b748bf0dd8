package store

import (
	"bytes"
	"cmp"
	"iter"

	"go.etcd.io/bbolt"

	"coffer/store/runs"
)

// sweptParts returns how many parts of expired runs one flush may delete. A part has about 4 KiB, so this is more than a
// flush can add to a partition, and deletion keeps up with the writes.
func (db *DB) sweptParts() int { return 64 + int(db.options.FlushBytes/(4<<10)) }

// runWriter changes the sorted runs within one flush. It implements runs.WritableFile.
type runWriter struct {
	runFile
	tx      *bbolt.Tx
	sums    *sumWriter
	to      *summedTree
	catalog *runs.Catalog // a private copy, so that a failed flush changes nothing
	err     error         // the first error that bbolt has returned

	coveredFrom, coveredTo []byte // the key range that was verified for the last put
}

func newRunWriter(tx *bbolt.Tx, sums *sumWriter, before *base) (*runWriter, error) {
	catalog, err := readCatalog(tx)
	w := &runWriter{tx: tx, sums: sums, catalog: catalog}
	w.stored = before.parts.stored
	w.use(tx.Bucket([]byte(runsBucket)))
	return w, err
}

func (w *runWriter) use(rows *bbolt.Bucket) {
	w.rows = rows
	w.to = w.sums.tree(rows, runRows, nil)
	if rows != nil {
		rows.FillPercent = 1 // Pages can be full, since no key is ever inserted between two parts of a finished run.
	}
}

// write stores the rows of one table or partition in a new run. A row with a nil value is a deletion: write removes its key
// from all existing runs, and the caller must remove it from the tree.
func (w *runWriter) write(name runs.Name, form runs.Form, rows iter.Seq2[[]byte, []byte]) error {
	if w.rows == nil {
		created, err := w.tx.CreateBucket([]byte(runsBucket))
		if err != nil {
			return err
		}
		w.use(created)
	}
	before := w.catalog.Find(name)
	w.catalog.Append(w, name, form, func(yield func(key, sealed []byte) bool) {
		for key, sealed := range rows {
			if sealed == nil && before != nil {
				before.Delete(w, key)
			}
			if sealed != nil && !yield(key, sealed) {
				return
			}
		}
	})
	return w.err
}

// finish deletes at most sweptParts parts of expired runs, and stores the catalog.
func (w *runWriter) finish(sweptParts int) error {
	if w.rows == nil {
		return nil
	}
	w.catalog.Sweep(w, sweptParts)
	return cmp.Or(w.err, putMeta(w.tx.Bucket([]byte(metaBucket)), catalogKey, Encode(w.catalog)))
}

// Put implements runs.WritableFile.
func (w *runWriter) Put(key, value []byte) {
	isCovered := w.coveredFrom != nil && bytes.Compare(w.coveredFrom, key) <= 0 && (w.coveredTo == nil || bytes.Compare(key, w.coveredTo) < 0)
	if !isCovered {
		w.coveredFrom = key
		w.coveredTo = w.stored.cover(key, 1, false)
	}
	w.err = cmp.Or(w.err, w.to.Put(key, runRows.seal(key, value)))
}

// Delete implements runs.WritableFile.
func (w *runWriter) Delete(key []byte) {
	w.stored.cover(key, 2, true) // bbolt merges a leaf that shrinks with a neighbour, so verify both neighbours.
	w.err = cmp.Or(w.err, w.to.Delete(key))
}

package store

import (
	"bytes"
	"cmp"
	"iter"

	"go.etcd.io/bbolt"

	"coffer/store/runs"
)

// sweptParts is how many parts of expired runs one flush deletes. That is more than it can add to a partition,
// since a part has about 4 KiB.
func (db *DB) sweptParts() int { return 64 + int(db.options.FlushBytes/(4<<10)) }

// runWriter changes the sorted runs within one flush. It implements runs.WritableFile.
type runWriter struct {
	runFile
	tx      *bbolt.Tx
	sums    *sumWriter
	to      *summedTree
	catalog *runs.Catalog // its own copy: a flush that fails leaves nothing changed
	err     error         // the first that bbolt has returned

	coveredFrom, coveredTo []byte // the keys of the leaf that was verified for the last put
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
		rows.FillPercent = 1 // No key ever comes between two parts of a finished run.
	}
}

// write puts the rows of one table or partition into a new run, and deletes its removed keys from
// all runs. The caller deletes those from the tree.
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

// finish deletes up to so many parts of expired runs, and stores the catalog.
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
	w.stored.cover(key, 2, true) // A leaf that becomes small is merged with a neighbour.
	w.err = cmp.Or(w.err, w.to.Delete(key))
}

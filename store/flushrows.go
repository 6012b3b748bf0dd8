package store

import (
	"bytes"
	"encoding/binary"

	"github.com/tidwall/btree"
	"go.etcd.io/bbolt"
)

// appendFill is how full pages are left in buckets that only grow at the end.
const appendFill = 0.95

// writeRows writes a generation into an open transaction. bbolt takes over what
// it finds in the pages it changes, so these are verified first: else a damaged
// page would be made whole around the rows it has lost.
func (db *DB) writeRows(tx *bbolt.Tx, g *generation) error {
	if err := putVersion(tx, db.options, g.applied.Version); err != nil {
		return err
	}
	for i := range db.schema.ranked {
		if err := writeTail(tx, db.base.rows[i], g.tails[i], g.applied.Version); err != nil {
			return err
		}
		// The tree of a journal holds rewritten rows, which may be of that tail.
		if err := writeTree(tx, db.base.rows[i], rowsOf(g.trees[i]), g.floors[i]); err != nil {
			return err
		}
		if err := writeFloor(tx, db.base.rows[i], g.floors[i]); err != nil {
			return err
		}
	}
	return putMeta(tx.Bucket([]byte(metaBucket)), appliedKey, Encode(g.applied))
}

// writeTree puts the rows of a table, an index or partitions in key order.
func writeTree(tx *bbolt.Tx, stored fileRows, tree *btree.BTreeG[item], floor int64) (err error) {
	if tree == nil {
		return nil
	}
	rows := tx.Bucket([]byte(stored.bucket.name))
	if stored.bucket.dense {
		rows.FillPercent = appendFill
	}
	w := treeWriter{stored: stored, floor: floor, bucket: rows, hour: -1, hours: rows, covered: coverage{rows: stored}}
	tree.Scan(func(it item) bool {
		err = w.write(it)
		return err == nil
	})
	return err
}

// treeWriter remembers the partition of the row before, since rows come sorted.
type treeWriter struct {
	stored  fileRows // the file as it is before
	floor   int64
	bucket  *bbolt.Bucket
	hour    int64
	hours   *bbolt.Bucket // parent of the partitions, for a partitioned bucket
	covered coverage
}

func (w *treeWriter) write(it item) error {
	key := bytesOf(it.key) // bbolt copies it
	if w.stored.parent {
		hour := int64(binary.BigEndian.Uint64(key))
		if hour < w.floor {
			return nil
		}
		if err := w.openPartition(hour, key[:8]); err != nil {
			return err
		}
		key = key[8:]
	}
	if it.value == nil {
		w.covered.remove(key)
		return w.bucket.Delete(key)
	}
	w.covered.put(key)
	if w.stored.bucket.kind == journalBucket {
		sequence := binary.BigEndian.Uint64(key)
		w.stored.cover(blockKey(sequence), 1, false)
		w.stored.cover(bundleKey(sequence), 1, false)
		return putRewritten(w.bucket, w.stored.bucket, sequence, it.value)
	}
	return w.bucket.Put(key, it.value)
}

func (w *treeWriter) openPartition(hour int64, name []byte) (err error) {
	if w.hour == hour {
		return nil
	}
	w.hour = hour
	stored, found := w.stored.partition(name)
	w.covered = coverage{rows: stored, done: !found}
	w.bucket, err = w.hours.CreateBucketIfNotExists(name)
	return err
}

// coverage verifies the leaves that are about to change, in key order.
type coverage struct {
	rows fileRows
	next []byte // first key not covered
	done bool   // everything from here on is
}

func (c *coverage) put(key []byte) {
	if !c.done && (c.next == nil || bytes.Compare(key, c.next) >= 0) {
		c.next = c.rows.cover(key, 1, false)
		c.done = c.next == nil
	}
}

// remove covers the leaves on both sides, too: one that becomes small is merged
// with them.
func (c *coverage) remove(key []byte) {
	if c.rows.rows != nil {
		c.rows.cover(key, 2, true)
	}
}

// writeTail appends to a journal, whose last leaf was verified with the base.
func writeTail(tx *bbolt.Tx, stored fileRows, t tail, version uint32) (err error) {
	if len(t.rows) == 0 {
		return nil
	}
	to, bundled := tx.Bucket([]byte(stored.bucket.name)), stored.bucket.bundled(version)
	if bundled {
		if t, err = completeBundle(to, stored, t); err != nil {
			return err
		}
	}
	return putTail(to, t, bundled)
}

// writeFloor deletes the partitions, or the rows of a journal, below the floor.
func writeFloor(tx *bbolt.Tx, stored fileRows, floor int64) (err error) {
	if floor == 0 || floor <= readFloor(tx, stored.bucket) {
		return nil
	}
	if rows := tx.Bucket([]byte(stored.bucket.name)); stored.parent {
		err = deletePartitionsBelow(rows, stored, floor)
	} else {
		err = deleteRowsBelow(rows, stored, uint64(floor))
	}
	if err != nil {
		return err
	}
	return putFloor(tx.Bucket([]byte(metaBucket)), stored.bucket, floor)
}

// deletePartitionsBelow deletes them whole.
func deletePartitionsBelow(parent *bbolt.Bucket, stored fileRows, floor int64) error {
	for _, hour := range stored.hours() {
		if hour >= floor {
			break
		}
		name := appendHour(nil, hour)
		if old, found := stored.partition(name); found {
			old.cover(nil, allLeaves, false)
		}
		if err := parent.DeleteBucket(name); err != nil {
			return err
		}
	}
	return nil
}

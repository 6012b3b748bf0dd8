package store

import (
	"bytes"
	"encoding/binary"
	"iter"

	"go.etcd.io/bbolt"
)

// appendFill is how full pages are left in buckets that only grow at the end.
const appendFill = 0.95

// writeRows writes a generation into an open transaction. bbolt takes over what
// it finds in the pages it changes, so these are verified first: else a damaged
// page would be made whole around the rows it has lost.
func (db *DB) writeRows(tx *bbolt.Tx, sums *sumWriter, g *generation) error {
	db.base.coverTop()
	if err := sums.complete(tx, db.base); err != nil {
		return err
	}
	if err := putVersion(tx, db.options, g.applied.Version); err != nil {
		return err
	}
	sorted, err := newRunWriter(tx, sums, db.base)
	if err != nil {
		return err
	}
	for i, declared := range db.schema.ranked {
		if err := writeTail(tx, sums, db.base.rows[i], g.tails[i], g.applied.Version); err != nil {
			return err
		}
		// The tree of a journal holds rewritten rows, which may be of that tail.
		if err := db.writeTree(tx, sums, sorted, g, rank(i)); err != nil {
			return err
		}
		if err := writeFloor(tx, sums, db.base.rows[i], g.floors[i]); err != nil {
			return err
		}
		if declared.kind == partitionBucket {
			sorted.catalog.Expire(declared.name, g.floors[i])
		}
	}
	if err := sorted.finish(db.sweptParts()); err != nil {
		return err
	}
	if err := putMeta(tx.Bucket([]byte(metaBucket)), appliedKey, Encode(g.applied)); err != nil {
		return err
	}
	return putSums(tx, sums.sums)
}

// writeTree puts the rows of a table, an index or partitions in key order.
func (db *DB) writeTree(tx *bbolt.Tx, sums *sumWriter, sorted *runWriter, g *generation, r rank) error {
	if !g.holds(r) {
		return nil
	}
	stored := db.base.rows[r]
	rows := tx.Bucket([]byte(stored.bucket.name))
	if stored.bucket.dense {
		rows.FillPercent = appendFill
	}
	w := treeWriter{sorted: sorted, startsRuns: db.startsRuns(g, r), version: g.applied.Version}
	below := g.sorted(r)
	if !stored.parent {
		return w.write(sums.tree(rows, stored.bucket, nil), stored, below(nil))
	}
	for _, hour := range g.hoursOf(r) {
		if hour < g.floors[r] {
			continue
		}
		name := appendHour(nil, hour)
		before, _ := stored.partition(name)
		partition, err := rows.CreateBucketIfNotExists(name)
		if err != nil {
			return err
		}
		if err := w.write(sums.tree(partition, stored.bucket, name), before, below(name)); err != nil {
			return err
		}
	}
	return nil
}

// treeWriter writes the rows of one bucket.
type treeWriter struct {
	sorted     *runWriter
	startsRuns bool
	version    uint32
}

// write stores the rows of one table or partition, which stored shows as it is before. Once it has runs
// it keeps them, because they hide what its tree holds under the same keys.
func (w treeWriter) write(to *summedTree, stored fileRows, rows iter.Seq2[[]byte, []byte]) error {
	inRuns := w.startsRuns || stored.runs != nil
	if inRuns {
		if err := w.sorted.write(stored.runName(), stored.bucket.flushedRunForm(stored.hour, w.version), rows); err != nil {
			return err
		}
	}
	covered := coverage{rows: stored}
	for key, sealed := range rows {
		var err error
		switch {
		case sealed == nil:
			covered.remove(key)
			err = to.Delete(key)
		case !inRuns:
			covered.put(key)
			err = w.putRow(to, stored, key, sealed)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (w treeWriter) putRow(to *summedTree, stored fileRows, key, sealed []byte) error {
	if stored.bucket.kind != journalBucket {
		return to.Put(key, sealed) // bbolt copies the key.
	}
	sequence := binary.BigEndian.Uint64(key)
	stored.cover(blockKey(sequence), 1, false)
	stored.cover(bundleKey(sequence), 1, false)
	return putRewritten(to, stored.bucket, w.version, sequence, sealed)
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

// writeTail appends to a journal.
func writeTail(tx *bbolt.Tx, sums *sumWriter, stored fileRows, t tail, version uint32) (err error) {
	if len(t.rows) == 0 {
		return nil
	}
	stored.cover(lastJournalKey, 1, false)
	to := sums.tree(tx.Bucket([]byte(stored.bucket.name)), stored.bucket, nil)
	form := stored.bucket.journalForm(version)
	if form != plainBlocks {
		if t, err = completeUnit(to, stored, t, form); err != nil {
			return err
		}
	}
	return putTail(to, t, form)
}

// writeFloor deletes the partitions, or the rows of a journal, below the floor.
func writeFloor(tx *bbolt.Tx, sums *sumWriter, stored fileRows, floor int64) (err error) {
	if floor == 0 || floor <= readFloor(tx, stored.bucket) {
		return nil
	}
	if rows := tx.Bucket([]byte(stored.bucket.name)); stored.parent {
		err = deletePartitionsBelow(rows, sums, stored, floor)
	} else {
		err = deleteRowsBelow(sums.tree(rows, stored.bucket, nil), stored, uint64(floor))
	}
	if err != nil {
		return err
	}
	return putFloor(tx.Bucket([]byte(metaBucket)), stored.bucket, floor)
}

// deletePartitionsBelow deletes them whole.
func deletePartitionsBelow(parent *bbolt.Bucket, sums *sumWriter, stored fileRows, floor int64) error {
	for _, hour := range stored.hours() {
		if hour >= floor {
			break
		}
		old, _ := stored.partition(appendHour(nil, hour))
		if err := sums.dropPartition(parent, old); err != nil {
			return err
		}
	}
	return nil
}

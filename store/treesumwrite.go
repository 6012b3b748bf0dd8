package store

import (
	"bytes"

	"go.etcd.io/bbolt"
)

// corrections holds, for each tree, the amount to add to its stored sum to make it correct. See fileRows.checkSum.
type corrections map[treeName]uint64

// sumWriter keeps the sums of a file current while rows are written.
type sumWriter struct {
	sums fileSums
	// added is the total change of the sums of all trees except the sorted runs. flushed.check compares the new pages with
	// it.
	added uint64
	// onlyAppends promises that no key is written twice, so there is never an old row to look up and subtract.
	onlyAppends bool

	scrubbed treeName    // the tree that the scrub is reading, if any
	changes  []sumChange // of that tree
}

// sumChange is what one write has added to the sum of its tree.
type sumChange struct {
	transaction int
	key         []byte
	added       uint64
}

// summedTree is a tree in a write transaction that updates its sum with every write. All rows of the state are written this
// way.
type summedTree struct {
	rows   *bbolt.Bucket
	name   treeName
	seed   uint64
	writer *sumWriter
}

func (w *sumWriter) tree(rows *bbolt.Bucket, declared *bucket, hour []byte) *summedTree {
	return &summedTree{rows: rows, name: treeName{declared, string(hour)}, seed: treeSeed(declared, hour), writer: w}
}

// Put stores a row. The value must not change until the transaction ends.
func (t *summedTree) Put(key, value []byte) error {
	err := t.add(key, rowHash(t.seed, key, value)-t.storedHash(key))
	if err != nil {
		return err
	}
	return t.rows.Put(key, value)
}

// Delete removes a row, if there is one.
func (t *summedTree) Delete(key []byte) error {
	err := t.add(key, -t.storedHash(key))
	if err != nil {
		return err
	}
	return t.rows.Delete(key)
}

func (t *summedTree) storedHash(key []byte) uint64 {
	if t.writer.onlyAppends {
		return 0
	}
	value := t.rows.Get(key)
	if value == nil {
		return 0
	}
	return rowHash(t.seed, key, value)
}

func (t *summedTree) add(key []byte, added uint64) error {
	if added == 0 {
		return nil
	}
	w := t.writer
	w.sums.Trees += added
	if t.name.bucket != runRows {
		w.added += added
	}
	if t.name == w.scrubbed {
		w.changes = append(w.changes, sumChange{transaction: t.rows.Tx().ID(), key: bytes.Clone(key), added: added})
	}
	return t.rows.SetSequence(t.rows.Sequence() + added)
}

// dropPartition deletes a partition that this transaction has not written. bbolt follows all its
// pages to free them, so they are verified first.
func (w *sumWriter) dropPartition(parent *bbolt.Bucket, stored fileRows) error {
	sum, _ := stored.addUp(stored.base.pages, nil, allLeaves)
	stored.checkSum(sum)
	w.added -= sum
	w.sums.Trees -= sum
	return parent.DeleteBucket(stored.hour)
}

// complete repairs the sums of a file in which they are not Complete, by applying the corrections that a scrub has found. It
// does nothing until a scrub has finished.
func (w *sumWriter) complete(tx *bbolt.Tx, before *base) error {
	found := before.file.corrections.Load()
	if w.sums.Complete || found == nil {
		return nil
	}
	w.sums = fileSums{Complete: true}
	for _, stored := range before.trees() {
		sum := stored.rows.Sequence() + (*found)[stored.name()]
		w.sums.Trees += sum
		stored.cover(nil, 1, false) // bbolt rewrites the root page, so verify it first.
		rows := tx.Bucket([]byte(stored.bucket.name))
		if stored.hour != nil {
			rows = rows.Bucket(stored.hour)
		}
		err := rows.SetSequence(sum)
		if err != nil {
			return err
		}
	}
	return nil
}

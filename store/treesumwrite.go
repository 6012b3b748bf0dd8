package store

import (
	"bytes"

	"go.etcd.io/bbolt"
)

// corrections holds what the stored sum of each tree lacks.
type corrections map[treeName]uint64

// sumWriter keeps the sums of a file current while rows are written.
type sumWriter struct {
	sums fileSums
	// added is by how much the rows outside the sorted runs have changed their sum.
	added uint64
	// onlyAppends says that no key is put twice, so that nothing needs to be looked up.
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

// summedTree is a tree in a write transaction. All rows of the state are written through one.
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

// complete gives every tree its true sum, once a scrub has found the corrections.
func (w *sumWriter) complete(tx *bbolt.Tx, before *base) error {
	found := before.file.corrections.Load()
	if w.sums.Complete || found == nil {
		return nil
	}
	w.sums = fileSums{Complete: true}
	for _, stored := range before.trees() {
		sum := stored.rows.Sequence() + (*found)[stored.name()]
		w.sums.Trees += sum
		stored.cover(nil, 1, false) // bbolt rewrites the root.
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

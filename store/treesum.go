package store

import (
	"encoding/binary"
	"errors"
	"math/bits"
	"runtime/debug"

	"github.com/cespare/xxhash/v2"
	"go.etcd.io/bbolt"
)

// An old row has a good checksum, and a row that is gone has none. So each tree has the sum of the hashes of
// all its rows, in bbolt's sequence number of its bucket. A flush subtracts the row that it finds and adds the
// one that it writes, so overwriting cannot hide damage. Sums are a form of the file and no part of the state.

var (
	errTreeSum = errors.New("the rows are not those that were written: their sum differs")
	errFileSum = errors.New("the trees are not those of the last flush")
)

// treeName names a table, an index, a journal, one partition, or the sorted runs.
type treeName struct {
	bucket *bucket
	hour   string // empty unless it is a partition
}

func (f fileRows) name() treeName { return treeName{f.bucket, string(f.hour)} }

// treeSeed makes the hashes of rows and pages depend on their tree.
func treeSeed(b *bucket, hour []byte) uint64 {
	seed := uint64(b.seed)
	if len(hour) == 8 {
		seed += (binary.BigEndian.Uint64(hour) + 1) * 0x9e3779b97f4a7c15
	}
	return seed
}

func (f *fileRows) seed() uint64 { return treeSeed(f.bucket, f.hour) }

// rowHash is what a key and its stored value add to the sum of their tree. Files depend on it.
func rowHash(seed uint64, key, value []byte) uint64 {
	high, low := bits.Mul64(xxhash.Sum64(key)^seed, xxhash.Sum64(value))
	return high ^ low
}

// sumsKey is the meta row with the fileSums.
var sumsKey = []byte("sums")

// fileSums binds all trees to one transaction.
type fileSums struct {
	// Transaction is also the sequence number of the meta bucket. Release 0.4 changes neither when it writes,
	// whereas a lost page makes them differ.
	Transaction uint64 `cbor:"1,keyasint"`
	// Complete is false from a write by such a release until a scrub has added up every tree.
	Complete bool   `cbor:"2,keyasint"`
	Trees    uint64 `cbor:"3,keyasint"` // the sum of the sums of all trees
	Meta     uint64 `cbor:"4,keyasint"` // the sum of the other meta rows
}

// readSums returns the sums of a file as a committed transaction has left it, and checks the meta rows against them.
func readSums(tx *bbolt.Tx, committed int) (fileSums, error) {
	meta := tx.Bucket([]byte(metaBucket))
	if meta.Get(sumsKey) == nil && meta.Sequence() == 0 {
		return fileSums{}, nil
	}
	var sums fileSums
	value, err := readMeta(tx, sumsKey)
	if err == nil {
		err = Decode(value, &sums)
	}
	switch {
	case err != nil:
	case sums.Transaction != meta.Sequence():
		err = errFileSum
	case sums.Transaction != uint64(committed):
		return fileSums{}, nil
	case sums.Meta != sumOfMeta(meta):
		err = errTreeSum
	default:
		return sums, nil
	}
	return fileSums{}, Corruption{Bucket: metaBucket, Key: sumsKey, Err: asDamage(err)}
}

// putSums must be the last write of a transaction.
func putSums(tx *bbolt.Tx, sums fileSums) error {
	meta := tx.Bucket([]byte(metaBucket))
	sums.Transaction = uint64(tx.ID())
	sums.Meta = sumOfMeta(meta)
	return errors.Join(meta.SetSequence(sums.Transaction), putMeta(meta, sumsKey, Encode(&sums)))
}

func sumOfMeta(meta *bbolt.Bucket) (sum uint64) {
	cursor := meta.Cursor()
	for key, value := cursor.First(); key != nil; key, value = cursor.Next() {
		if string(key) != string(sumsKey) {
			sum += rowHash(0, key, value)
		}
	}
	return sum
}

// trees lists all trees that hold rows of the state. The runs come first, since most writes read them.
func (b *base) trees() (all []fileRows) {
	if b.parts.rows != nil {
		all = append(all, b.parts.stored)
	}
	for _, stored := range b.rows {
		if stored.rows != nil && !stored.parent {
			all = append(all, stored)
		}
		if !stored.parent {
			continue
		}
		for _, hour := range stored.hours() {
			partition, found := stored.partition(appendHour(nil, hour))
			if !found {
				stored.damaged(nil, errPartitionName)
			}
			all = append(all, partition)
		}
	}
	return all
}

// tree finds a tree by its name. A partition may have been dropped.
func (b *base) tree(name treeName) (stored fileRows, found bool) {
	if name.bucket == runRows {
		return b.parts.stored, true
	}
	stored = b.rows[b.schema.rank(name.bucket)]
	if stored.parent {
		return stored.partition([]byte(name.hour))
	}
	return stored, true
}

func (b *base) sumOfTrees() (sum uint64) {
	for _, stored := range b.trees() {
		sum += stored.rows.Sequence()
	}
	return sum
}

// checkTrees finds a tree that is missing, or that is old together with its sum.
func (b *base) checkTrees() {
	if b.sums.Complete && b.sumOfTrees() != b.sums.Trees {
		b.top.damaged(nil, errFileSum)
	}
}

// checkSum compares the sum of all rows of a tree with the stored one. In a file whose sums are
// not complete, it returns what the stored one lacks. No flush changes that difference.
func (f fileRows) checkSum(sum uint64) (correction uint64) {
	correction = sum - f.rows.Sequence()
	if correction != 0 && f.base.sums.Complete {
		f.damaged(nil, errTreeSum)
	}
	return correction
}

// addUp verifies so many leaves from a key on, which it reads anew from some pages. It returns the
// sum of their rows from that key on, and the first key that it has not reached, or nil at the end.
func (f fileRows) addUp(p *pages, from []byte, leaves int) (sum uint64, next []byte) {
	defer f.catch(from)
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	if f.root != 0 {
		w := f.newWalk(p, from, leaves)
		w.sum = &sum
		next = w.run(f.root)
		return sum, next
	}
	cursor := f.rows.Cursor()
	for key, value := cursor.Seek(from); key != nil; key, value = cursor.Next() {
		sum += rowHash(f.seed(), key, value)
	}
	return sum, nil
}

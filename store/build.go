package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"go.etcd.io/bbolt"

	"coffer/store/osfile"
)

// Builder writes a new state file from rows in the order of Export.Rows. Until
// Finish the file is at index 0 and not durable. It belongs to one goroutine.
type Builder struct {
	options  Options
	file     *bbolt.DB
	tx       *bbolt.Tx
	bytes    int    // put since the transaction began
	rowCount int    // likewise, outside journals
	memory   []byte // of the values, which bbolt needs until the commit
	sums     sumWriter
	sorted   runLoader

	declared *bucket
	rows     *summedTree // of the bucket or partition
	treeRows int         // put into that tree so far
	hour     []byte      // of the partition
	last     []byte      // key of the row before, in the same bucket
	tail     tail        // of a journal: rows that are not put yet
	first    map[*bucket]int64
	floors   map[*bucket]int64
	needs    uint32 // highest version of a bucket with rows
	version  uint32 // see Expect
}

// buildBytes is how much a transaction of a Builder takes: memory is bounded.
const buildBytes = 16 << 20

// buildRows is how many rows of tables a transaction takes. bbolt keeps them all in one node
// until the commit, which it searches for each row and copies as it grows.
const buildRows = 4096

// buildFill leaves room in pages, which are written in order but grow at random
// places later.
const buildFill = 0.9

var (
	errRowOrder = errors.New("the row does not follow the one before")
	errRowName  = errors.New("the row says nothing that belongs to a state")
	errBelow    = errors.New("a partition lies below the first one that counts")
)

// Build begins a file at Options.Path, where none may be.
func Build(o Options) (*Builder, error) {
	o.setDefaults()
	if _, err := os.Lstat(o.Path); !errors.Is(err, os.ErrNotExist) {
		return nil, errors.Join(fmt.Errorf("build %s: the file exists", o.Path), err)
	}
	file, err := bbolt.Open(o.Path, 0o600, &bbolt.Options{
		Timeout: time.Second, FreelistType: bbolt.FreelistMapType, NoSync: true, NoGrowSync: true, InitialMmapSize: o.mapFloor,
	})
	if err != nil {
		return nil, fmt.Errorf("build %s: %w", o.Path, err)
	}
	b := &Builder{options: o, file: file, first: map[*bucket]int64{}, floors: map[*bucket]int64{}}
	b.sums = sumWriter{sums: fileSums{Complete: true}, onlyAppends: true}
	b.sorted.builder = b
	if err := file.Update(func(tx *bbolt.Tx) error { return initialise(tx, o) }); err != nil {
		return nil, errors.Join(fmt.Errorf("build %s: %w", o.Path, err), b.Discard())
	}
	return b, nil
}

// Expect says before the first row which version Finish will record, so that journals and large tables take the
// smaller form of that version.
func (b *Builder) Expect(version uint32) { b.version, b.needs = version, version }

// Add puts the next row. A row that is damaged, out of order, of an unknown
// bucket or under a key that its bucket cannot hold is refused.
func (b *Builder) Add(r Row) error {
	if err := b.add(r); err != nil {
		return fmt.Errorf("row %x of %q: %w", r.Key, r.Bucket, err)
	}
	return nil
}

func (b *Builder) add(r Row) error {
	if err := b.enter(r); err != nil {
		return err
	}
	if err := b.declared.verify(nil, r.Key, r.Sealed); err != nil {
		return err
	}
	if b.declared == metaRows {
		return b.addFloor(r)
	}
	if err := b.begin(); err != nil {
		return err
	}
	if b.rows == nil && b.declared.since > FirstVersion {
		b.needs = max(b.needs, b.declared.since)
		if err := putBucket(b.tx, b.declared); err != nil {
			return err
		}
	}
	key := r.Key
	switch b.declared.kind {
	case journalBucket:
		if len(key) == 8 && len(b.last) == 0 { // Finish holds it against the floor.
			b.tail.first = binary.BigEndian.Uint64(key)
			b.first[b.declared] = int64(b.tail.first)
		}
		if len(key) != 8 || binary.BigEndian.Uint64(key) != b.tail.end() {
			return errJournalKey
		}
	case partitionBucket:
		if err := b.openPartition(key); err != nil {
			return err
		}
		key = key[8:]
	}
	if b.rows == nil {
		b.fill(b.tx.Bucket([]byte(b.declared.name)))
	}
	if err := b.put(key, r.Sealed); err != nil {
		return err
	}
	b.last = append(b.last[:0], r.Key...)
	if b.bytes += len(r.Key) + len(r.Sealed) + rowOverhead; b.bytes >= buildBytes || b.rowCount >= buildRows {
		return b.commit()
	}
	return nil
}

// put copies a row to the run, the tail or the tree of its bucket.
func (b *Builder) put(key, sealed []byte) error {
	if b.takesRun() {
		return b.sorted.add(key, sealed)
	}
	b.memory = append(b.memory, sealed...)
	sealed = slices.Clip(b.memory[len(b.memory)-len(sealed):])
	if b.declared.kind == journalBucket {
		b.tail.rows = append(b.tail.rows, sealed)
		return nil
	}
	b.rowCount++
	b.treeRows++
	return b.rows.Put(key, sealed)
}

// enter finds the bucket of a row and makes sure that it follows the one before.
func (b *Builder) enter(r Row) error {
	if b.declared != nil && b.declared.name == r.Bucket {
		if bytes.Compare(r.Key, b.last) <= 0 {
			return errRowOrder
		}
		return nil
	}
	if b.declared != nil && r.Bucket < b.declared.name {
		return errRowOrder
	}
	declared := b.options.Schema.names[r.Bucket]
	if declared == nil || declared == runRows {
		return errUnknownBucket
	}
	err := errors.Join(b.putTail(), b.endTree())
	b.declared, b.rows, b.hour, b.last, b.tail = declared, nil, nil, b.last[:0], tail{}
	return err
}

// putTail puts the rows that have gathered of a journal.
func (b *Builder) putTail() error {
	gathered := b.tail
	if len(gathered.rows) == 0 {
		return nil
	}
	b.tail = tail{first: gathered.end()}
	return putTail(b.rows, gathered, b.declared.journalForm(b.version))
}

func (b *Builder) begin() (err error) {
	if b.tx == nil {
		b.tx, err = b.file.Begin(true)
	}
	return err
}

func (b *Builder) openPartition(key []byte) (err error) {
	if len(key) <= 8 || key[0]&0x80 != 0 {
		return errPartitionName
	}
	if b.rows != nil && bytes.Equal(b.hour, key[:8]) {
		return nil
	}
	if !bytes.Equal(b.hour, key[:8]) {
		if err := b.endTree(); err != nil {
			return err
		}
	}
	if _, known := b.first[b.declared]; !known {
		b.first[b.declared] = int64(binary.BigEndian.Uint64(key))
	}
	b.hour = append(b.hour[:0], key[:8]...)
	rows, err := b.tx.Bucket([]byte(b.declared.name)).CreateBucketIfNotExists(b.hour)
	if err == nil {
		b.fill(rows)
	}
	return err
}

// fill makes a tree the one that gets the next rows.
func (b *Builder) fill(rows *bbolt.Bucket) {
	rows.FillPercent = buildFill
	b.rows = b.sums.tree(rows, b.declared, b.hour)
}

func (b *Builder) addFloor(r Row) error {
	name, isFloor := bytes.CutPrefix(r.Key, floorKey)
	declared := b.options.Schema.named(name)
	if !isFloor || declared == nil || declared.kind != partitionBucket && declared.kind != journalBucket || len(r.Sealed) != 8+checksumLength {
		return errRowName
	}
	floor := int64(binary.BigEndian.Uint64(r.Sealed))
	if floor <= 0 || declared.kind == journalBucket && floor%DropRows != 0 {
		return errRowName
	}
	b.floors[declared] = floor
	b.last = append(b.last[:0], r.Key...)
	return nil
}

func (b *Builder) commit() error {
	if b.tx == nil {
		return nil
	}
	if err := b.putTail(); err != nil {
		return err
	}
	if err := putSums(b.tx, b.sums.sums); err != nil {
		return err
	}
	tx := b.tx
	b.tx = nil
	b.rows = nil
	b.bytes = 0
	b.memory = b.memory[:0]
	b.rowCount = 0
	if err := tx.Commit(); err != nil {
		return fmt.Errorf("commit: %w", err)
	}
	return nil
}

// Finish writes Applied and makes the file durable, its name included.
func (b *Builder) Finish(applied Applied) (err error) {
	defer func() {
		if err != nil {
			err = errors.Join(fmt.Errorf("build %s: %w", b.options.Path, err), b.Discard())
		}
	}()
	for declared, first := range b.first {
		if declared.kind == journalBucket && first != b.floors[declared] {
			return fmt.Errorf("%s begins with row %d: %w", declared.name, first, errJournalKey)
		}
		if first < b.floors[declared] {
			return fmt.Errorf("%s: %w", declared.name, errBelow)
		}
	}
	if b.needs > max(applied.Version, FirstVersion) {
		return fmt.Errorf("a state of version %d has rows of version %d", applied.Version, b.needs)
	}
	if err := b.begin(); err != nil {
		return err
	}
	if err := b.endTree(); err != nil {
		return err
	}
	if err := putVersion(b.tx, b.options, applied.Version); err != nil {
		return err
	}
	meta := b.tx.Bucket([]byte(metaBucket))
	for declared, floor := range b.floors {
		if err := putFloor(meta, declared, floor); err != nil {
			return err
		}
	}
	if err := putMeta(meta, appliedKey, Encode(applied)); err != nil {
		return err
	}
	if err := b.commit(); err != nil {
		return err
	}
	if err := b.file.Sync(); err != nil {
		return err
	}
	if err := b.file.Close(); err != nil {
		return err
	}
	b.file = nil
	return osfile.SyncDir(filepath.Dir(b.options.Path))
}

// Discard removes the file, also a finished one.
func (b *Builder) Discard() error {
	var failures []error
	if b.tx != nil {
		failures = append(failures, b.tx.Rollback())
		b.tx = nil
	}
	if b.file != nil {
		failures = append(failures, b.file.Close())
		b.file = nil
	}
	if err := os.Remove(b.options.Path); err != nil && !errors.Is(err, os.ErrNotExist) {
		failures = append(failures, err)
	}
	return errors.Join(failures...)
}

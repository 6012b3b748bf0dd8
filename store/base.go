package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"runtime/debug"
	"slices"
	"sync/atomic"

	"go.etcd.io/bbolt"

	"coffer/store/boltpage"
	"coffer/store/runs"
)

// stateFile is an open state.db: what bbolt needs to read and write it, and
// what is needed to read its pages past bbolt.
type stateFile struct {
	bolt  *bbolt.DB
	bytes *os.File // the one bbolt has open
	*fileChecks
}

// base is one read transaction of the file, shared by all views of its time.
type base struct {
	tx      *bbolt.Tx
	file    *stateFile
	schema  *Schema
	pages   *pages
	free    pageSet
	sums    fileSums
	applied Applied
	top     fileRows   // the tree of buckets
	rows    []fileRows // by rank
	ends    []uint64   // by rank: length of each journal
	floors  []int64    // by rank
	refs    int        // guarded by DB.viewMu; the database holds one

	blocks []atomic.Pointer[packed] // by rank: the block of a journal that was read last

	catalog *runs.Catalog
	parts   *runFile
	runs    map[runs.Name]*runs.Reader

	hasSoundPages atomic.Bool // see View.CheckParts

	popular []atomic.Value // by rank: the popularRows of a table
}

// openBase begins a read transaction. What it reads is verified before. After a flush,
// last describes that flush, and otherwise it is nil.
func openBase(file *stateFile, schema *Schema, last *flushed) (b *base, err error) {
	tx, err := file.begin(false)
	if err != nil {
		return nil, fmt.Errorf("begin a read transaction: %w", err)
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, tx.Rollback())
		}
	}()
	defer onCorruption(func(damage Corruption) { b, err = nil, damage })
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	n := len(schema.ranked)
	b = &base{tx: tx, file: file, schema: schema, rows: make([]fileRows, n), ends: make([]uint64, n), floors: make([]int64, n), refs: 1}
	b.blocks, b.popular = make([]atomic.Pointer[packed], n), make([]atomic.Value, n)
	b.top = fileRows{base: b, bucket: rootRows, rows: tx.Cursor().Bucket()}
	defer b.top.catch(nil)
	if err := b.openTop(last); err != nil {
		return nil, asDamage(err)
	}
	if err := b.openRuns(schema); err != nil {
		return nil, err
	}
	for i, declared := range schema.ranked {
		if err := b.openRows(rank(i), declared); err != nil {
			return nil, err
		}
	}
	b.checkRunNames(schema)
	if last == nil {
		b.checkTrees()
	}
	return b, nil
}

// begin begins a transaction. bbolt panics if it finds no sound meta page.
func (file *stateFile) begin(writable bool) (*bbolt.Tx, error) {
	top := fileRows{base: &base{file: file}, bucket: rootRows}
	defer top.catch(nil)
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	return file.bolt.Begin(writable)
}

// openTop reads and verifies what lies above the trees.
func (b *base) openTop(last *flushed) (err error) {
	b.pages, err = openPages(b.file, b.tx)
	if err != nil {
		return err
	}
	b.top.root = b.pages.Root
	b.free, err = b.pages.freePages()
	if err != nil {
		return err
	}
	if last != nil {
		last.check(b)
	}
	b.coverTop()
	b.sums, err = readSums(b.tx, b.tx.ID())
	if err != nil {
		return err
	}
	b.applied, err = readApplied(b.tx)
	return err
}

// openPages finds the meta page of a transaction. It is still there as long as
// no newer one has committed twice.
func openPages(file *stateFile, tx *bbolt.Tx) (*pages, error) {
	p := &pages{File: boltpage.File{Bytes: file.bytes, PageSize: file.bolt.Info().PageSize}}
	page := make([]byte, boltpage.HeaderSize+boltpage.MetaSize)
	if _, err := file.bytes.ReadAt(page, int64(tx.ID()%2)*int64(p.PageSize)); err != nil {
		return nil, fmt.Errorf("read the meta page: %w", err)
	}
	var err error
	if p.Meta, _, err = boltpage.ParseMeta(page); err != nil {
		return nil, err
	}
	if p.Transaction != uint64(tx.ID()) {
		return nil, boltpage.ErrMeta
	}
	p.mapped = mappedBytes(tx)
	p.sums = file.pageSums.below(p.High)
	return p, nil
}

func (b *base) openRows(r rank, declared *bucket) error {
	b.rows[r] = b.top.child([]byte(declared.name), declared)
	b.rows[r].parent = declared.kind == partitionBucket
	if b.rows[r].rows == nil {
		return checkAbsent(b.tx, declared)
	}
	if !b.rows[r].parent {
		b.rows[r].runs = b.runs[b.rows[r].runName()]
	}
	b.floors[r] = readFloor(b.tx, declared)
	if declared.kind == journalBucket {
		b.ends[r] = max(b.rows[r].journalEnd(), uint64(b.floors[r]))
	}
	return nil
}

// fileRows are the rows of one bucket or partition as one base sees them.
type fileRows struct {
	base   *base
	bucket *bucket
	hour   []byte        // of a partition: its checksums cover it
	parent bool          // its rows are partitions
	rows   *bbolt.Bucket // nil before its version: it reads as empty
	runs   *runs.Reader  // newer than the rows of the tree; nil without runs

	root   uint64 // its first page; 0 for a small tree, which lies inline
	inline boltpage.Page
	// holder is the leaf of a tree of buckets that names it, and holderSeed the seed of that tree.
	holder, holderSeed uint64
}

// get reads one row of the file. bbolt asserts what its pages must look like;
// such a panic is damage.
func (f *fileRows) get(key []byte) (value []byte, found bool) {
	if f.rows == nil {
		return nil, false
	}
	defer f.catch(key)
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	if f.runs != nil {
		if value, found = f.runs.Get(key); found {
			return value, true
		}
	}
	leaf, next := f.leaf(key)
	value = leaf.Value(key)
	if value == nil && (f.bucket.scattered == ByKey || f.bucket.scattered == ByKeyOnce) {
		f.proveAbsent(key, leaf, next)
	}
	return slices.Clip(value), value != nil
}

// partition returns one partition; found is false if the file has none of that
// hour.
func (f *fileRows) partition(hour []byte) (p fileRows, found bool) {
	if f.rows == nil {
		return fileRows{base: f.base, bucket: f.bucket, hour: hour}, false
	}
	p = f.child(hour, f.bucket)
	p.hour = hour
	p.runs = f.base.runs[p.runName()]
	if p.runs != nil && p.rows == nil {
		f.damaged(hour, errRunsWithoutTree)
	}
	return p, p.rows != nil
}

// hours lists the partitions, oldest first.
func (f fileRows) hours() (hours []int64) {
	for l := f.seek(nil); l.key != nil; l.next() {
		hours = append(hours, int64(binary.BigEndian.Uint64(l.key)))
	}
	return hours
}

var errPartitionName = errors.New("partition name is not an hour")

func checkHour(name []byte) error {
	if len(name) != 8 {
		return errPartitionName
	}
	return nil
}

var errJournalKey = errors.New("journal key is not a sequence number")

// lastJournalKey is at or behind every key of a journal.
var lastJournalKey = []byte{0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff}

func (f fileRows) journalEnd() uint64 {
	f.cover(lastJournalKey, 1, false)
	defer f.catch(nil)
	last, _ := f.rows.Cursor().Last()
	if last == nil {
		return 0
	}
	_, inBlock := blockStart(last)
	if _, inBundle := bundleStart(last); !inBlock && !inBundle && len(last) != 8 {
		Corrupt(f.bucket.name, last, errJournalKey)
	}
	return binary.BigEndian.Uint64(last) + 1
}

// fileLayer visits the rows of one bucket or partition of the file. Its cursor
// only ever moves within leaves that were verified.
type fileLayer struct {
	rows       fileRows
	cursor     *bbolt.Cursor
	key, value []byte
	end        []byte // first key behind the current leaf; nil if there is none, or nothing to verify
	ahead      []byte // first key behind the leaf after it

	sum *uint64 // gets the hash of each stored row that the cursor reaches; may be nil

	packed   packed  // of a journal, while the current row is in a block or a bundle
	sequence uint64  // of that row
	room     [8]byte // for its key, which next overwrites
}

// seek starts at the first key of the tree that is not before start. It leaves the runs out.
func (f fileRows) seek(start []byte) *fileLayer { return f.seekSumming(start, nil) }

func (f fileRows) seekSumming(start []byte, sum *uint64) *fileLayer {
	l := &fileLayer{rows: f, sum: sum, ahead: f.cover(start, 1, false)}
	if f.rows == nil {
		return l
	}
	l.coverNext()
	defer f.catch(start)
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	l.cursor = f.rows.Cursor()
	l.arrive(l.cursor.Seek(start))
	if len(start) == 8 && l.packed.has(binary.BigEndian.Uint64(start)) {
		l.unpack(binary.BigEndian.Uint64(start))
	}
	for l.packed.rows > 0 && bytes.Compare(l.key, start) < 0 {
		l.next()
	}
	return l
}

func (l *fileLayer) next() {
	defer l.rows.catch(l.key)
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	if l.packed.has(l.sequence + 1) {
		l.unpack(l.sequence + 1)
		return
	}
	l.arrive(l.cursor.Next())
}

// arrive stands at the first row of what the cursor has found.
func (l *fileLayer) arrive(key, value []byte) {
	l.key, l.value, l.packed = key, value, packed{}
	l.coverMore()
	if l.sum != nil && key != nil {
		*l.sum += rowHash(l.rows.seed(), key, value)
	}
	if l.rows.bucket.kind != journalBucket {
		return
	}
	if l.packed = packedUnder(key, value); l.packed.rows > 0 {
		l.unpack(l.packed.first)
	}
}

func (l *fileLayer) unpack(sequence uint64) {
	l.sequence, l.key, l.value = sequence, binary.BigEndian.AppendUint64(l.room[:0], sequence), l.packed.row(sequence)
}

// coverMore keeps the leaf ahead of the current one verified.
func (l *fileLayer) coverMore() {
	for l.end != nil && l.key != nil && bytes.Compare(l.key, l.end) >= 0 {
		l.coverNext()
	}
}

// coverNext verifies the leaf ahead.
func (l *fileLayer) coverNext() {
	l.end = l.ahead
	if l.end != nil {
		l.ahead = l.rows.cover(l.end, 1, false)
	}
}

func (l *fileLayer) peek() (key, value []byte, ok bool) { return l.key, l.value, l.key != nil }
func (l *fileLayer) close()                             {}

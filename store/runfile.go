package store

import (
	"encoding/binary"
	"errors"
	"fmt"
	"iter"
	"runtime/debug"
	"sync/atomic"

	"go.etcd.io/bbolt"

	"coffer/store/runs"
)

// runsBucket holds the parts of all sorted runs, each with a checksum like a row. Like the meta bucket, it is not part of
// the replicated state: a copy of the state lists the runs' rows under their own tables.
const runsBucket = "store.runs"

var (
	runRows = &bucket{name: runsBucket, kind: rowBucket, seed: checksumSeed(runsBucket)}
	// catalogKey is the key of the meta row that holds the runs.Catalog. That row exists if and only if runsBucket exists.
	catalogKey = []byte("runs")
)

var (
	errRunsLost        = errors.New("the blocks of rows, or the catalog that lists them, are missing")
	errRunsWithoutTree = errors.New("some stored rows belong to a missing table or partition")
)

// readCatalog returns the catalog of a file, which is empty if the file has never had a run.
func readCatalog(tx *bbolt.Tx) (*runs.Catalog, error) {
	catalog := new(runs.Catalog)
	hasCatalog := tx.Bucket([]byte(metaBucket)).Get(catalogKey) != nil
	hasRuns := tx.Bucket([]byte(runsBucket)) != nil
	if hasCatalog != hasRuns {
		return nil, Corruption{Bucket: runsBucket, Err: errRunsLost}
	}
	if !hasCatalog {
		return catalog, nil
	}
	value, err := readMeta(tx, catalogKey)
	if err == nil {
		err = Decode(value, catalog)
	}
	if err != nil {
		return nil, Corruption{Bucket: metaBucket, Key: catalogKey, Err: err}
	}
	return catalog, nil
}

// openRuns makes a reader for each set of runs in the file.
func (b *base) openRuns(schema *Schema) (err error) {
	b.catalog, err = readCatalog(b.tx)
	if err != nil {
		return err
	}
	stored := b.top.child([]byte(runsBucket), runRows)
	b.parts = &runFile{stored: stored, rows: stored.rows}
	b.runs = make(map[runs.Name]*runs.Reader, len(b.catalog.Sets))
	for i := range b.catalog.Sets {
		set := &b.catalog.Sets[i]
		if schema.names[set.Name.Table] == nil {
			return fmt.Errorf("%s: %w %q", runsBucket, errUnknownBucket, set.Name.Table)
		}
		b.runs[set.Name] = runs.NewReader(b.parts, set)
	}
	return nil
}

// checkRunNames verifies that every set of runs belongs to a table or partition in the file. This detects a damaged
// partition name, which is otherwise protected only by the checksums of the rows in the partition's tree, and that tree may
// be empty.
func (b *base) checkRunNames(schema *Schema) {
	for name, reader := range b.runs {
		stored := b.rows[schema.rank(schema.names[name.Table])]
		if stored.parent {
			stored, _ = stored.partition(appendHour(nil, name.Partition))
		}
		if stored.runs != reader {
			Corrupt(name.Table, nil, errRunsWithoutTree)
		}
	}
}

// runFile is the bucket of runs in one transaction. It implements runs.File.
type runFile struct {
	stored fileRows                     // the committed bucket, used to verify pages before bbolt follows them
	rows   *bbolt.Bucket                // stored.rows, or the same bucket in a flush's write transaction
	spare  atomic.Pointer[bbolt.Cursor] // a reusable cursor, so that most seeks do not allocate
}

// Seek implements runs.File.
func (f *runFile) Seek(key []byte) (found, value []byte) { return f.seek(key, true) }

// Peek implements runs.File.
func (f *runFile) Peek(key []byte) (found, value []byte) { return f.seek(key, false) }

// Damaged implements runs.File.
func (f *runFile) Damaged(key []byte, err error) { f.stored.damaged(key, err) }

func (f *runFile) seek(key []byte, verified bool) (found, value []byte) {
	if f.rows == nil {
		return nil, nil
	}
	f.stored.cover(key, 2, false) // The key that is found may be the first of the next leaf.
	defer f.stored.catch(key)
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	cursor := f.spare.Swap(nil)
	if cursor == nil {
		cursor = f.rows.Cursor()
	}
	found, sealed := cursor.Seek(key)
	f.spare.Store(cursor)
	if found != nil && verified {
		return found, runRows.mustOpen(found, sealed)
	}
	return found, sealed[:max(0, len(sealed)-checksumLength)]
}

// runName is the name of the runs that a table or partition has, or would have.
func (f fileRows) runName() runs.Name {
	name := runs.Name{Table: f.bucket.name}
	if f.hour != nil {
		name.Partition = int64(binary.BigEndian.Uint64(f.hour))
	}
	return name
}

// hasRunsFor reports whether the table, or the partition of a key, has sorted runs. It reads no page, so it cannot meet damage.
func (f *fileRows) hasRunsFor(key string) bool {
	if !f.parent {
		return f.runs != nil
	}
	partition := fileRows{bucket: f.bucket, hour: bytesOf(key)[:8]}
	return f.base.runs[partition.runName()] != nil
}

// runLayer is the runs of a table as one layer of a scan.
type runLayer struct{ cursor *runs.Cursor }

func (l runLayer) peek() (key, value []byte, ok bool) {
	return l.cursor.Key, l.cursor.Value, l.cursor.Key != nil
}

func (l runLayer) next()  { l.cursor.Next() }
func (l runLayer) close() {}

// appendLayers appends a scan layer for the runs, if any, and one for the tree. Both begin at the first key at or after
// start.
func (f fileRows) appendLayers(layers []layer, start []byte) []layer {
	if f.runs != nil {
		layers = append(layers, runLayer{f.runs.Seek(start)})
	}
	return append(layers, f.seek(start))
}

// all iterates over the sealed rows of the runs and the tree in key order. A key is valid only until the next iteration. If
// the iteration reaches the end, all checks the tree's rows against their stored sum.
func (f fileRows) all() iter.Seq2[[]byte, []byte] {
	return func(yield func(key, sealed []byte) bool) {
		var sum uint64
		if f.rows != nil && f.yieldAll(f.seekSumming(nil, &sum), yield) {
			f.checkSum(sum)
		}
	}
}

func (f fileRows) yieldAll(tree *fileLayer, yield func(key, sealed []byte) bool) (reachedEnd bool) {
	if f.runs == nil {
		for tree.key != nil && yield(tree.key, tree.value) {
			tree.next()
		}
		return tree.key == nil
	}
	layers := []layer{runLayer{f.runs.Seek(nil)}, tree}
	for {
		key, sealed, ok := step(layers, nil)
		if !ok || !yield(key, sealed) {
			return !ok
		}
	}
}

package store

import (
	"cmp"

	"coffer/store/runs"
)

// buildTreeRows is how many rows of a scattered table or partition a Builder puts into the B+tree. The remaining rows form
// one sorted run, which needs one bbolt put per block instead of one per row. A table of that size would soon get runs
// anyway.
const buildTreeRows = 1 << 15

// packedTreeRows replaces buildTreeRows for tables whose runs are packed by flushes too. It is lower because their rows are
// seldom read, and take three times as much space in the tree.
const packedTreeRows = 1 << 11

// runLoader is the part of a Builder that writes sorted runs. It implements runs.WritableFile. It only writes: the embedded
// runFile is empty, so reads find nothing.
type runLoader struct {
	runFile
	builder *Builder
	catalog runs.Catalog
	open    *runs.Loader // of the current table or partition, once that has a run
	err     error        // the first error that bbolt has returned
}

// takesRun reports whether the next row belongs into a run.
func (b *Builder) takesRun() bool {
	limit := buildTreeRows
	if b.version >= packedVersion && b.declared.scattered != ByKey {
		limit = packedTreeRows
	}
	isLarge := b.treeRows >= limit || b.options.EagerRuns
	return isLarge && b.declared.scattered != 0 && b.version >= runsVersion
}

func (l *runLoader) add(key, sealed []byte) error {
	if l.open == nil {
		declared := l.builder.declared
		name := fileRows{bucket: declared, hour: l.builder.hour}.runName()
		l.open = l.catalog.Load(l, name, declared.runForm(l.builder.hour, l.builder.version))
	}
	l.open.Add(key, sealed)
	return l.err
}

// endTree closes the run of the current table or partition, if it has one.
func (b *Builder) endTree() error {
	b.treeRows = 0
	l := &b.sorted
	if l.open == nil {
		return nil
	}
	if err := b.begin(); err != nil {
		return err
	}
	l.open.Close()
	l.open = nil
	return cmp.Or(l.err, putMeta(b.tx.Bucket([]byte(metaBucket)), catalogKey, Encode(&l.catalog)))
}

// Put implements runs.WritableFile.
func (l *runLoader) Put(key, value []byte) {
	rows, err := l.builder.tx.CreateBucketIfNotExists([]byte(runsBucket))
	if err == nil {
		rows.FillPercent = 1
		err = l.builder.sums.tree(rows, runRows, nil).Put(key, runRows.seal(key, value))
	}
	l.err = cmp.Or(l.err, err)
}

// Delete implements runs.WritableFile. A runs.Loader never calls it.
func (l *runLoader) Delete([]byte) { panic("store: a new run has nothing to delete") }

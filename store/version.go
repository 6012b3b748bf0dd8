package store

import "reflect"

// FirstVersion is the first state-machine version. Any table, index or field that declares no version exists from it on.
const FirstVersion = 1

// VersionOf returns the version of the state machine that is in force for a reader.
func VersionOf(r Reader) uint32 {
	if b := r.batch(); b != nil {
		return b.version
	}
	return max(r.layers().active.applied.Version, FirstVersion)
}

// Version is the version in force after the last published entry. Unlike VersionOf it
// needs no view.
func (db *DB) Version() uint32 { return db.version.Load() }

// Activate puts a version in force for the batch's subsequent writes. Discarding the command also undoes the activation. The
// caller must commit the log entry with the new version.
func (b *Batch) Activate(version uint32) {
	b.version = version
	FillIndexes(b, 0) // This marks the new indexes of empty tables as ready at once.
}

// lacks reports whether a bucket belongs to a version that is not in force yet. Writes to such a bucket are skipped, because
// replicas that still run the previous release do not make them.
func (b *Batch) lacks(declared *bucket) bool { return declared.since > b.version }

// UpTo declares the newest state-machine version that the program can run. Opening a file of a later version fails with a
// TooNewError. Without UpTo, files of every version can be opened.
func (s *Schema) UpTo(newest uint32) *Schema {
	s.newest = newest
	return s
}

// Since declares the version that adds the table, and with it all its indexes. Before that
// version the table is empty, and writes to it are left out.
func (t *Table[K, T]) Since(version uint32) *Table[K, T] {
	t.untyped.since(version)
	return t
}

func (t *untypedTable) since(version uint32) {
	for _, declared := range t.buckets() {
		declared.since = max(declared.since, version)
	}
}

// Since declares the version that adds the journal. Before that version the journal is
// empty, and rows that are appended are left out.
func (j *RawJournal) Since(version uint32) *RawJournal {
	j.bucket.since = version
	return j
}

// Since declares the version that adds the journal. See RawJournal.Since.
func (j *Journal[T]) Since(version uint32) *Journal[T] {
	j.RawJournal.Since(version)
	return j
}

// Since declares the version that adds the table. Before that version the table is empty,
// and writes to it are left out.
func (p *Partitioned[K, T]) Since(version uint32) *Partitioned[K, T] {
	p.bucket.since = version
	return p
}

// Since declares the version that adds the index. If the table is older, FillIndexes backfills the index with the existing
// rows, and the index must not be read before it is Ready.
func (x *Index[K, T, X]) Since(version uint32) *Index[K, T, X] {
	x.bucket.since = max(x.bucket.since, version)
	return x
}

// Since declares the version that adds the index, like Index.Since. The existing rows must have distinct index keys. No row
// may take a key before the index is Ready, because until then a handler cannot check whether the key is free.
func (x *Unique[K, T, X]) Since(version uint32) *Unique[K, T, X] {
	x.bucket.since = max(x.bucket.since, version)
	return x
}

// newBucketOf declares a bucket for rows of a type.
func newBucketOf(rowType reflect.Type, name string, kind bucketKind) *bucket {
	declared := newBucket(name, kind)
	declared.members = NewestMember(rowType)
	return declared
}

// newIndexBucket declares the bucket of an index, which is never older than its table.
func newIndexBucket(table *bucket, name string) *bucket {
	declared := newBucket(table.name+"/"+name, indexBucket)
	declared.since = table.since
	return declared
}

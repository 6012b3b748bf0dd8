package store

import "reflect"

// FirstVersion is the version of the state machine of everything that declares none.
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

// Activate puts a version in force for what the batch writes from now on. It is taken back
// with the command that is discarded. The caller commits the entry with that version.
func (b *Batch) Activate(version uint32) {
	b.version = version
	FillIndexes(b, 0) // those of empty tables are ready at once
}

// lacks reports whether a bucket belongs to a version that is not in force yet. A write to it is
// left out, since replicas that run the release before do not make it.
func (b *Batch) lacks(declared *bucket) bool { return declared.since > b.version }

// UpTo declares the newest version that the program can run. A file of a later one is
// refused with a TooNewError. Without UpTo every version opens.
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

// Since declares the version that adds the journal, as that of RawJournal does.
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

// Since declares the version that adds the index. If its table is older, FillIndexes enters
// the rows that are there already, and the index must not be read before it is Ready.
func (x *Index[K, T, X]) Since(version uint32) *Index[K, T, X] {
	x.bucket.since = max(x.bucket.since, version)
	return x
}

// Since declares the version that adds the index, as that of Index does. The rows that are
// there already must have different keys, and no row may take a key before the index is
// Ready, because only then a handler can look whether the key is free.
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

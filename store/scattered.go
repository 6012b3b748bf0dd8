package store

// Access says how the rows of a scattered table are read.
type Access uint8

const (
	// ByKey is for rows that are looked up by key, including checks that a key is absent. Each run gets a Bloom filter, in
	// which a deleted key leaves a few bits set until the next merge.
	ByKey Access = 1 + iota
	// ByScan is for rows that are only scanned. Its runs have no Bloom filter, so a deleted key leaves no trace.
	ByScan
	// ByKeyOnce is like ByKey, for rows that are written once and that lookups seldom find. Flushes pack their runs, as they
	// do for ByScan. ByKey rows are read and rewritten too often for that to pay off, so only a Builder packs them.
	ByKeyOnce
)

// runsVersion is the first version whose files may hold sorted runs.
const runsVersion = 4

// Scattered declares that writes hit a large table at random, and seldom delete. Once one flush would
// rewrite many of its leaves, its rows go into sorted runs above its tree: see package runs.
// That changes the speed and the size of the file, never a result.
//
// An overwritten value stays in an older run or in the tree, possibly until the file is compacted. The same is true if a key
// is deleted and soon written again. A table that erases personal data in either of these ways must not be scattered. If a
// key is deleted and stays deleted, all of its values are removed.
func (t *Table[K, T]) Scattered(access Access) *Table[K, T] {
	t.bucket.scattered = access
	return t
}

// Scattered is Table.Scattered for an index. It suits an index whose entries never move.
func (x *Unique[K, T, X]) Scattered() *Unique[K, T, X] {
	x.bucket.scattered = ByKeyOnce
	return x
}

// Scattered is Table.Scattered for each partition.
func (p *Partitioned[K, T]) Scattered() *Partitioned[K, T] {
	p.bucket.scattered = ByKeyOnce
	return p
}

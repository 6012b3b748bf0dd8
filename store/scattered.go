package store

// Access says how the rows of a scattered table are read.
type Access uint8

const (
	// ByKey is for rows that are looked up, or whose absence is. Each run gets a Bloom filter, in which
	// a deleted key leaves a few bits until the next merge.
	ByKey Access = 1 + iota
	// ByScan is for rows that are only scanned. A deleted key leaves nothing.
	ByScan
	// ByKeyOnce is ByKey for rows that are written once and seldom found. Flushes pack their runs, like those of
	// ByScan. The rows of ByKey are read and written again too often for that to pay, so only a Builder packs them.
	ByKeyOnce
)

// runsVersion is the first version whose files may hold sorted runs.
const runsVersion = 4

// Scattered declares that writes hit a large table at random, and seldom delete. Once one flush would
// rewrite many of its leaves, its rows go into sorted runs above its tree: see package runs.
// That changes the speed and the size of the file, never a result.
//
// A value that was overwritten stays in an older run or in the tree, perhaps until the file is compacted.
// So does one whose key is deleted and soon put again. A table that erases personal data in either way must
// not be scattered. Deleting a key permanently removes all its values.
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

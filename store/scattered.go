package store

// Access says how the rows of a scattered table are read.
type Access uint8

const (
	// ByKey is for rows that are looked up, or whose absence is. Each run gets a Bloom filter, in which
	// a deleted key leaves a few bits until the next merge.
	ByKey Access = 1 + iota
	// ByScan is for rows that are only scanned. A deleted key leaves nothing.
	ByScan
)

// runsVersion is the first version whose files may hold sorted runs.
const runsVersion = 4

// Scattered declares that writes hit a large table at random, and seldom delete. Once one flush would
// rewrite many of its leaves, its rows go into sorted runs above its tree: see package runs.
// That changes the speed and the size of the file, never a result.
//
// A value that was overwritten may stay in an older run for long. So a table must not be scattered if it
// erases personal data in another way than by deleting the row.
func (t *Table[K, T]) Scattered(access Access) *Table[K, T] {
	t.bucket.scattered = access
	return t
}

// Scattered declares the index as that of Table declares a table. It suits an index whose entries never move.
func (x *Unique[K, T, X]) Scattered() *Unique[K, T, X] {
	x.bucket.scattered = ByKey
	return x
}

// Scattered declares each partition as that of Table declares a table.
func (p *Partitioned[K, T]) Scattered() *Partitioned[K, T] {
	p.bucket.scattered = ByKey
	return p
}

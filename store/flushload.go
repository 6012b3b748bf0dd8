package store

import (
	"bytes"

	"coffer/store/boltpage"
)

// bbolt keeps every page that a transaction changes in memory until it commits. One row with a random key changes a whole
// leaf, so the size of a generation's rows says little about the memory that its flush needs. The writer therefore also
// estimates the size of the changed pages, from a sample of the rows.
const (
	sampleEvery = 64
	leafCost    = 8 << 10 // the new page, and bbolt's list of its elements
	leafBytes   = 3 << 10 // bytes of the elements in a typical leaf
	// pageShare is the memory budget for the pages of one flush, as a multiple of Options.FlushBytes.
	pageShare = 2
	// A scattered table switches from its tree to sorted runs once its pages take 1/runShare of that budget.
	runShare = 64
)

// flushLoad is the estimate of what the flush of a generation will hold in memory.
type flushLoad struct {
	rows  []int   // by rank
	pages []int64 // by rank, in bytes
	total int64
}

// fullness returns how full a generation is. It reaches 1 when either the rows or the estimated pages reach their limit.
func (db *DB) fullness(g *generation) float64 {
	return float64(max(g.memory.bytes, g.load.total/pageShare)) / float64(db.options.FlushBytes)
}

// startsRuns reports whether a flush would rewrite so many leaves of a table that runs are cheaper.
func (db *DB) startsRuns(g *generation, r rank) bool {
	mayHaveRuns := db.schema.ranked[r].scattered != 0 && g.applied.Version >= runsVersion
	isCostly := g.load.pages[r] >= db.options.FlushBytes*pageShare/runShare
	return mayHaveRuns && (isCostly || db.options.EagerRuns)
}

// isSample counts a row of the generation, and reports true for one in sampleEvery.
func (g *generation) isSample(r rank) bool {
	g.load.rows[r]++
	return g.load.rows[r]%sampleEvery == 0
}

// weigh estimates the cost in pages of a row that is new in the generation, and adds that cost for its whole sample to the
// generation's load.
func (g *generation) weigh(stored fileRows, r rank, it item) {
	cost := int64(sampleEvery * g.costOf(stored, r, it))
	g.load.pages[r] += cost
	g.load.total += cost
}

// costOf estimates the bytes of pages that one row adds to a flush.
func (g *generation) costOf(stored fileRows, r rank, it item) (cost float64) {
	defer onCorruption(func(Corruption) { cost = leafCost }) // The flush will read the same page and report the damage.
	if stored.bucket.kind == journalBucket {
		return leafCost
	}
	key := bytesOf(it.key)
	var hour []byte
	if stored.parent {
		hour = key[:8]
		stored, _ = stored.partition(hour)
	}
	switch {
	case stored.runs != nil && it.value == nil:
		return 4 * leafCost // a delete rewrites a block and its neighbour, in about two runs
	case stored.runs != nil:
		return 2 * stored.runs.Set().Cost() * float64(len(key)+len(it.value)) // Each block is held as a value and as a page.
	case rowsOf(g.trees[r]) == nil:
		return leafCost // A rowLog knows no neighbours. This is a new partition, and the one before it has runs.
	}
	// The row costs a whole leaf, unless one of its neighbours in the generation already changes the same leaf.
	before, after := g.neighbours(r, it)
	share := 1.0
	if before != nil && bytes.HasPrefix(before, hour) {
		share *= stored.leavesBetween(before[len(hour):], key[len(hour):])
	}
	if share > 0 && after != nil && bytes.HasPrefix(after, hour) {
		share *= stored.leavesBetween(key[len(hour):], after[len(hour):])
	}
	return share * leafCost
}

// neighbours returns the keys before and after a row of the generation, nil for none.
func (g *generation) neighbours(r rank, it item) (before, after []byte) {
	tree := rowsOf(g.trees[r])
	tree.Descend(it, func(other item) bool {
		if other.key != it.key {
			before = bytesOf(other.key)
		}
		return before == nil
	})
	tree.Ascend(it, func(other item) bool {
		if other.key != it.key {
			after = bytesOf(other.key)
		}
		return after == nil
	})
	return before, after
}

// leavesBetween returns the fraction of a typical leaf, at most 1, that the tree's rows with keys in [from, to) fill.
func (f fileRows) leavesBetween(from, to []byte) float64 {
	size := 0
	for l := f.seek(from); l.key != nil && size < leafBytes && bytes.Compare(l.key, to) < 0; l.next() {
		size += boltpage.ElementSize + len(l.key) + len(l.value)
	}
	return min(1, float64(size)/leafBytes)
}

package store

import (
	"hash/maphash"
	"math/bits"
	"sync"
	"sync/atomic"
)

// rowLog holds a generation's rows of a table that has sorted runs. In a tree, each of those rows would land in another leaf, and
// the writer would mostly wait for memory. Here it only appends the row, and notes it in a hash table. The rows are sorted once,
// for the flush. A scan needs their order earlier, so whoever scans builds a tree.
//
// A copy of a rowLog is a snapshot. It shares all memory with the original, and ignores the rows that were added later.
type rowLog struct {
	rows    []item // in the order in which they were set, so a later row replaces an earlier one with its key
	indexed int    // how many of the rows are in the index
	index   *logIndex
	sorted  *logTree
}

// logIndex is a hash table of the rows of a log. One goroutine may add to it while others read. It never grows: the log
// replaces it with a larger one, and older snapshots keep the old one.
type logIndex struct {
	heads []atomic.Uint32 // by hash: the newest row of a chain, counted from 1. Their number is a power of two.
	links []logLink       // by row
}

type logLink struct {
	hash  uint32
	older uint32 // the next row of the chain, counted from 1
}

// logTree has the first rows of a log in a tree. The scans of all snapshots share it.
type logTree struct {
	mu        sync.Mutex
	tree      opaque
	published opaque // a copy of tree, which nobody changes
	count     int    // of the log's rows that are in the tree
}

const minLogRows = 256

var logSeed = maphash.MakeSeed()

func logHash(key string) uint32 { return uint32(maphash.String(logSeed, key)) }

// newRowLog returns a log with room for a few more rows than are expected.
func newRowLog(expected int) *rowLog {
	room := max(expected*5/4, minLogRows)
	return &rowLog{rows: make([]item, 0, room), index: newLogIndex(room), sorted: new(logTree)}
}

func newLogIndex(rows int) *logIndex {
	return &logIndex{heads: make([]atomic.Uint32, 1<<bits.Len(uint(rows))), links: make([]logLink, rows)}
}

func (x *logIndex) headOf(hash uint32) *atomic.Uint32 { return &x.heads[hash&uint32(len(x.heads)-1)] }

// link puts each row of a range at the head of its chain. The links must have their hashes.
func (x *logIndex) link(from, to int) {
	// A processor does not overlap atomic stores. This loop lets it fetch all their places from memory at once.
	for _, link := range x.links[from:to] {
		x.headOf(link.hash).Load()
	}
	for row := from; row < to; row++ {
		head := x.headOf(x.links[row].hash)
		x.links[row].older = head.Load()
		head.Store(uint32(row + 1))
	}
}

// add appends a row. Until indexNewRows is called, get does not find it.
func (l *rowLog) add(it item) { l.rows = append(l.rows, it) }

func (l *rowLog) indexNewRows() {
	first := l.indexed
	if len(l.rows) > len(l.index.links) {
		larger := newLogIndex(2 * len(l.rows))
		copy(larger.links, l.index.links)
		l.index = larger
		first = 0
	}
	for row := l.indexed; row < len(l.rows); row++ {
		l.index.links[row].hash = logHash(l.rows[row].key)
	}
	l.index.link(first, len(l.rows))
	l.indexed = len(l.rows)
}

// get returns the newest row under a key. A tombstone is found with nil.
func (l *rowLog) get(key string) (value []byte, found bool) {
	hash := logHash(key)
	for next := l.index.headOf(hash).Load(); next != 0; next = l.index.links[next-1].older {
		row := int(next - 1)
		if row < len(l.rows) && l.index.links[row].hash == hash && l.rows[row].key == key {
			return l.rows[row].value, true
		}
	}
	return nil, false
}

// tree returns a tree with all keys of the log. If isAhead, it also has rows that were added after this snapshot was taken, so
// the caller must ask get for each key.
func (l *rowLog) tree() (tree opaque, isAhead bool) {
	s := l.sorted
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.tree == nil {
		s.tree = newTree()
	}
	if s.count < len(l.rows) {
		for _, it := range sortLog(l.rows[s.count:]) {
			rowsOf(s.tree).Load(it)
		}
		s.count = len(l.rows)
		s.published = rowsOf(s.tree).Copy()
	}
	return s.published, s.count > len(l.rows)
}

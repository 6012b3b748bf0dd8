package store

import (
	"cmp"
	"encoding/binary"
	"strings"
	"time"
	"unsafe"

	"github.com/tidwall/btree"
)

// item is one row of a generation. A nil value is a tombstone.
type item struct {
	key   string
	value []byte

	// These are the first bytes of key, as numbers. A tree finds most places by them, and so
	// does not fetch each key from another part of memory. Items of a tree come from itemOf.
	head0, head1 uint64
}

func itemOf(key string, value []byte) item {
	var head [16]byte
	copy(head[:], key)
	return item{key, value, binary.BigEndian.Uint64(head[:]), binary.BigEndian.Uint64(head[8:])}
}

// isBefore is the order of the keys.
func isBefore(a, b item) bool {
	if a.head0 != b.head0 {
		return a.head0 < b.head0
	}
	if a.head1 != b.head1 {
		return a.head1 < b.head1
	}
	return a.key < b.key
}

// compareItems is isBefore with three results.
func compareItems(a, b *item) int {
	if a.head0 != b.head0 {
		return cmp.Compare(a.head0, b.head0)
	}
	if a.head1 != b.head1 {
		return cmp.Compare(a.head1, b.head1)
	}
	return strings.Compare(a.key, b.key)
}

// treeDegree weighs search depth against what a write after a copy must copy.
const treeDegree = 16

// opaque holds a tree without naming its type. Go compiles all methods of a generic
// type anew in each package whose imports lead to it: here, in two hundred.
type opaque any

// rowsOf returns a tree of a generation, nil for none. A method would name the type again.
func rowsOf(tree opaque) *btree.BTreeG[item] {
	rows, _ := tree.(*btree.BTreeG[item])
	return rows
}

func newTree() *btree.BTreeG[item] {
	return btree.NewBTreeGOptions(isBefore, btree.Options{NoLocks: true, Degree: treeDegree})
}

// tail is the newest part of a journal: rows first, first+1, ...
type tail struct {
	first uint64
	rows  [][]byte
}

func (t tail) end() uint64 { return t.first + uint64(len(t.rows)) }

// generation holds what was applied since the one before it was frozen. The
// writer changes it under the database's mutex; once frozen it never changes.
type generation struct {
	trees    []opaque     // by rank: a tree or a *rowLog; nil without rows
	hours    []rankedHour // the partitions that have rows
	tails    []tail       // by rank; only journals use theirs
	floors   []int64      // by rank; partitions below are dropped
	expected []int        // by rank: how many rows the generation before had
	applied  Applied      // of its last entry
	memory   arena
	load     flushLoad
	born     time.Time // of its first row; zero while empty
}

func newGeneration(before *generation) *generation {
	g := &generation{
		trees:    make([]opaque, len(before.tails)),
		tails:    make([]tail, len(before.tails)),
		floors:   append([]int64(nil), before.floors...),
		expected: before.load.rows,
		applied:  before.applied,
		load:     flushLoad{rows: make([]int, len(before.tails)), pages: make([]int64, len(before.tails))},
	}
	for i, t := range before.tails {
		g.tails[i] = tail{first: t.end(), rows: make([][]byte, 0, len(t.rows)*5/4)} // The load mostly stays as it was.
	}
	return g
}

// snapshot is a copy that later writes to g do not change. Callers hold the
// database's mutex: two copies of one tree at once would race.
func (g *generation) snapshot() *generation {
	copied := *g
	copied.trees = make([]opaque, len(g.trees))
	for r, tree := range g.trees {
		if log, isLog := tree.(*rowLog); isLog {
			copied.trees[r] = new(*log)
		} else if tree != nil {
			copied.trees[r] = rowsOf(tree).Copy()
		}
	}
	copied.tails = append([]tail(nil), g.tails...)
	copied.floors = append([]int64(nil), g.floors...)
	copied.memory = arena{}
	copied.load = flushLoad{}
	return &copied
}

func (g *generation) empty() bool { return g.born.IsZero() }

// arena hands out memory in blocks, because what is in a generation dies as a
// whole. Blocks grow to arenaBlock.
type arena struct {
	block []byte
	bytes int64
}

const (
	firstBlock = 4 << 10
	arenaBlock = 256 << 10
)

// grow returns an empty slice with room for n bytes.
func (a *arena) grow(n int) []byte {
	a.bytes += int64(n)
	if n > arenaBlock/4 {
		return make([]byte, 0, n)
	}
	if cap(a.block)-len(a.block) < n {
		a.block = make([]byte, 0, max(n, min(2*cap(a.block), arenaBlock), firstBlock))
	}
	start := len(a.block)
	a.block = a.block[:start+n]
	return a.block[start : start : start+n]
}

// rowOverhead is about what one row costs in a tree or a rowLog besides its bytes.
const rowOverhead = 64

// textOf is the text over bytes that will never change again.
func textOf(b []byte) string { return unsafe.String(unsafe.SliceData(b), len(b)) }

// bytesOf is the reverse of textOf; the bytes must not be changed.
func bytesOf(s string) []byte { return unsafe.Slice(unsafe.StringData(s), len(s)) }

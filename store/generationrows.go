package store

import (
	"bytes"
	"iter"
	"slices"
	"strings"

	"github.com/tidwall/btree"
)

// A generation keeps the rows of a bucket in a tree, or in a rowLog if the bucket has sorted runs. These methods hide which.

// holds tells that there is a generation, with rows of a bucket.
func (g *generation) holds(r rank) bool { return g != nil && g.trees[r] != nil }

// get returns the row under a key; a tombstone is found with nil.
func (g *generation) get(r rank, key []byte) (value []byte, found bool) {
	if !g.holds(r) {
		return nil, false
	}
	if log, isLog := g.trees[r].(*rowLog); isLog {
		return log.get(textOf(key))
	}
	it, found := rowsOf(g.trees[r]).Get(itemOf(textOf(key), nil))
	return it.value, found
}

// sortedRows visits, in key order, the rows whose keys begin with a prefix, and leaves the prefix out. A tombstone has nil.
type sortedRows func(prefix []byte) iter.Seq2[[]byte, []byte]

// sorted returns the rows of a bucket for the flush.
func (g *generation) sorted(r rank) sortedRows {
	ascend := func(first item, visit func(item) bool) { rowsOf(g.trees[r]).Ascend(first, visit) }
	if log, isLog := g.trees[r].(*rowLog); isLog {
		rows := sortLog(log.rows)
		ascend = func(first item, visit func(item) bool) {
			at, _ := slices.BinarySearchFunc(rows, first.key, func(it item, key string) int { return strings.Compare(it.key, key) })
			slices.Values(rows[at:])(visit)
		}
	}
	return func(prefix []byte) iter.Seq2[[]byte, []byte] {
		return func(yield func(key, sealed []byte) bool) {
			ascend(itemOf(string(prefix), nil), func(it item) bool {
				key, found := bytes.CutPrefix(bytesOf(it.key), prefix)
				return found && yield(key, it.value)
			})
		}
	}
}

// treeOf returns the tree of a bucket. If it also returns a log, the tree is newer than the generation, and only the log says
// which of its keys exist, and with which values.
func (g *generation) treeOf(r rank) (tree opaque, current *rowLog) {
	log, isLog := g.trees[r].(*rowLog)
	if !isLog {
		return g.trees[r], nil
	}
	tree, isAhead := log.tree()
	if isAhead {
		return tree, log
	}
	return tree, nil
}

// set puts a row whose bytes are in the generation's memory, above the rows of a base.
func (g *generation) set(under *base, r rank, it item, near *btree.PathHint) {
	stored := &under.rows[r]
	if g.trees[r] == nil && stored.hasRunsFor(it.key) {
		g.trees[r] = newRowLog(g.expected[r])
	} else if g.trees[r] == nil {
		g.trees[r] = newTree()
	}
	g.memory.bytes += rowOverhead
	if stored.parent {
		g.noteHour(r, it.key)
	}
	if log, isLog := g.trees[r].(*rowLog); isLog {
		g.addToLog(stored, r, log, it)
	} else if _, replaced := rowsOf(g.trees[r]).SetHint(it, near); !replaced && g.isSample(r) {
		g.weigh(*stored, r, it)
	}
}

// finish makes the rows that were set in a bucket readable.
func (g *generation) finish(r rank) {
	if log, isLog := g.trees[r].(*rowLog); isLog {
		log.indexNewRows()
	}
}

// addToLog appends a row. A row that replaces an older one adds nothing to the flush, but finding that out takes a lookup, so
// only the sampled rows get one.
func (g *generation) addToLog(stored *fileRows, r rank, log *rowLog, it item) {
	isWeighed := g.isSample(r)
	if isWeighed {
		_, replaces := log.get(it.key)
		isWeighed = !replaces
	}
	log.add(it)
	if isWeighed {
		g.weigh(*stored, r, it)
	}
}

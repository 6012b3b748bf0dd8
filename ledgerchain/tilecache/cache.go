// Package tilecache remembers the unfinished tiles of a chain. State holds full tiles only,
// and computing the others anew takes up to 65,000 hashes for each level.
package tilecache

import (
	"slices"
	"sync"

	"coffer/ledgerchain"
	"coffer/store"
)

// Cache serves one chain, which only grows. The zero value is ready, and safe for concurrent use.
type Cache struct {
	mu     sync.Mutex
	levels [8]unfinished
}

type unfinished struct {
	index  uint64
	hashes []ledgerchain.Hash
}

// In returns the tiles of a state. Callers do not change the hashes that they get.
func (c *Cache) In(state store.Reader) ledgerchain.TileReader { return reader{c, state} }

// Hashes is how many hashes a tree of a size has on a level of tiles.
func Hashes(size uint64, level int) uint64 { return size >> (8 * level) }

type reader struct {
	*Cache
	state store.Reader
}

// ReadTile implements ledgerchain.TileReader.
func (r reader) ReadTile(level int, index uint64, width int) ([]ledgerchain.Hash, error) {
	if index < Hashes(ledgerchain.Size(r.state), level+1) {
		return ledgerchain.StoredTiles{State: r.state}.ReadTile(level, index, width)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	tile := &r.levels[level]
	if tile.index != index {
		*tile = unfinished{index: index}
	}
	for len(tile.hashes) < width {
		hash, err := r.hash(level, index*ledgerchain.TileWidth+uint64(len(tile.hashes)))
		if err != nil {
			return nil, err
		}
		tile.hashes = append(tile.hashes, hash)
	}
	return slices.Clip(tile.hashes[:width]), nil
}

// hash computes the n-th hash of a level: a leaf, or the root of a full tile below.
func (r reader) hash(level int, n uint64) (ledgerchain.Hash, error) {
	if level == 0 {
		return ledgerchain.Leaf(ledgerchain.RowAt(r.state, n).Entry), nil
	}
	below, err := ledgerchain.StoredTiles{State: r.state}.ReadTile(level-1, n, ledgerchain.TileWidth)
	var tree ledgerchain.Tree
	for _, hash := range below {
		tree.Append(hash)
	}
	return tree.Root(), err
}

package audit

import (
	"bytes"
	"fmt"
	"io/fs"
	"iter"
	"slices"

	"coffer/ledgerchain"
)

const tileWidth = ledgerchain.TileWidth

// tileCount is how many tiles, full or not, hold so many entries.
func tileCount(size uint64) uint64 { return (size + tileWidth - 1) / tileWidth }

// tileOf names a tile at the bottom of a tree of the given size.
func tileOf(kind ledgerchain.TileKind, number, size uint64) ledgerchain.Tile {
	return ledgerchain.Tile{Kind: kind, Index: number, Width: int(min(tileWidth, size-number*tileWidth))}
}

// rootOf is the root over leaves. Over the roots of their tiles it is the same.
func rootOf(hashes []ledgerchain.Hash) ledgerchain.Hash {
	var tree ledgerchain.Tree
	for _, hash := range hashes {
		tree.Append(hash)
	}
	return tree.Root()
}

// upperTiles yields the tiles above level 0, given the roots of the full tiles there.
func upperTiles(hashes []ledgerchain.Hash) iter.Seq2[ledgerchain.Tile, []ledgerchain.Hash] {
	return func(yield func(ledgerchain.Tile, []ledgerchain.Hash) bool) {
		for level := 1; len(hashes) > 0; level++ {
			var above []ledgerchain.Hash
			for part := range slices.Chunk(hashes, tileWidth) {
				if !yield(ledgerchain.Tile{Kind: ledgerchain.HashTile, Level: level, Index: uint64(len(above)), Width: len(part)}, part) {
					return
				}
				if len(part) == tileWidth {
					above = append(above, rootOf(part))
				}
			}
			hashes = above
		}
	}
}

// tileReader reads one tile after the other into the same memory.
type tileReader struct {
	buffer bytes.Buffer
	items  [][]byte
}

// split returns the items of a tile, and stops when it has one too many.
func (r *tileReader) split(dir fs.FS, tile ledgerchain.Tile, cut func([]byte) (item, rest []byte, err error)) ([][]byte, *Finding) {
	content, wrong := readFile(dir, tile.Path(), &r.buffer)
	r.items = r.items[:0]
	for len(content) > 0 && len(r.items) <= tile.Width {
		item, rest, err := cut(content)
		if err != nil {
			return nil, damaged(tile.Path(), err).at(tile.Index*tileWidth + uint64(len(r.items)))
		}
		r.items, content = append(r.items, item), rest
	}
	return r.items, wrong
}

// entries leaves it to the tree to find that there are too few or too many.
func (r *tileReader) entries(dir fs.FS, number, size uint64) ([][]byte, *Finding) {
	return r.split(dir, tileOf(ledgerchain.EntriesTile, number, size), ledgerchain.CutTileEntry)
}

// openings returns one for each entry. Those of a damaged tile are empty, so that earlier checks can go on.
func (r *tileReader) openings(dir fs.FS, number, size uint64) ([][]byte, *Finding) {
	tile := tileOf(ledgerchain.OpeningTile, number, size)
	openings, wrong := r.split(dir, tile, ledgerchain.CutTileOpening)
	if wrong == nil && len(openings) != tile.Width {
		wrong = damaged(tile.Path(), fmt.Sprintf("the contents of %d entries instead of %d", len(openings), tile.Width))
	}
	if wrong != nil {
		return make([][]byte, tile.Width), wrong
	}
	return openings, nil
}

// compare holds a tile of hashes against those that the entries give.
func (r *tileReader) compare(dir fs.FS, tile ledgerchain.Tile, hashes []ledgerchain.Hash) *Finding {
	content, wrong := readFile(dir, tile.Path(), &r.buffer)
	if wrong != nil {
		return wrong
	}
	if len(content) != tile.Width*ledgerchain.HashSize {
		return damaged(tile.Path(), fmt.Sprintf("%d bytes for %d hashes", len(content), tile.Width))
	}
	first, common := tile.Index*tileWidth, min(tile.Width, len(hashes))
	for i := range common {
		if stored := ledgerchain.Hash(content[i*ledgerchain.HashSize:]); stored != hashes[i] {
			return found(ExitTree, "hash_mismatch", stored, hashes[i]).in(tile.Path()).at((first + uint64(i)) << (8 * tile.Level))
		}
	}
	if len(hashes) != tile.Width {
		return found(ExitTree, "entry_count_mismatch", tile.Width, len(hashes)).in(tile.Path()).at(first + uint64(common))
	}
	return nil
}

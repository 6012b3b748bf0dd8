package ledgerchain

import "coffer/store"

// The level-0 tiles of the Merkle tree take 32 bytes for each entry, and can be recomputed from the entries. So they are
// removed from the state when their entries are archived. A group of TileWidth tiles is removed together, once the level-1
// tile above it is full and all entries under that tile have left the state.

// firstTile is the number of the first tile of level 0 that the state holds.
func firstTile(r store.Reader) uint64 { return tilesBefore(rows.First(r)) }

func tilesBefore(firstRow uint64) uint64 { return firstRow / (TileWidth * TileWidth) * TileWidth }

// DropTiles deletes the level-0 tiles that are no longer kept after a Drop on the chain's journal. The argument before is
// the journal's first row number before that Drop.
func DropTiles(w store.Writer, before uint64) {
	for number := tilesBefore(before); number < firstTile(w); number++ {
		tiles.Delete(w, store.PairOf(store.Uint64(0), store.Uint64(number)))
	}
}

// archivedTileRoot recomputes the Merkle root of a level-0 tile numbered below firstTile from its archived entries.
func archivedTileRoot(r store.Reader, number uint64) Hash {
	var tree Tree
	for i := range uint64(TileWidth) {
		tree.Append(Leaf(RowAt(r, number*TileWidth+i).Entry))
	}
	return tree.Root()
}

package ledgerchain

import "coffer/store"

// The tiles of level 0 are 32 bytes for each entry. They leave the state with their entries, from
// which they can be computed, as soon as the tile above them is full and has no entry left there.

// firstTile is the number of the first tile of level 0 that the state holds.
func firstTile(r store.Reader) uint64 { return tilesBefore(rows.First(r)) }

func tilesBefore(firstRow uint64) uint64 { return firstRow / (TileWidth * TileWidth) * TileWidth }

// DropTiles follows a Drop of the Journal, which began at a row before.
func DropTiles(w store.Writer, before uint64) {
	for number := tilesBefore(before); number < firstTile(w); number++ {
		tiles.Delete(w, store.PairOf(store.Uint64(0), store.Uint64(number)))
	}
}

// archivedTileRoot is the root of a tile below firstTile.
func archivedTileRoot(r store.Reader, number uint64) Hash {
	var tree Tree
	for i := range uint64(TileWidth) {
		tree.Append(Leaf(RowAt(r, number*TileWidth+i).Entry))
	}
	return tree.Root()
}

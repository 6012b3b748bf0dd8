package ledgerchain

import (
	"errors"
	"fmt"
	"iter"
	"slices"

	"coffer/store"
)

// CheckTiles compares every stored tile with the rows and tiles below it, and
// reports what is missing, wrong or too much.
func CheckTiles(v *store.View) error { return CheckTilesFrom(v, nil) }

// CheckLeaves compares a full tile of the lowest level with the leaves of its entries.
func CheckLeaves(v *store.View, number uint64, leaves []Hash) error {
	if number < firstTile(v) {
		return nil
	}
	tile, _ := tiles.Get(v, store.PairOf(store.Uint64(0), store.Uint64(number)))
	tile.Number = number // A missing one has none.
	return tile.compare(slices.Values(leaves))
}

// CheckTilesFrom is CheckTiles for a caller who has given the first tiles to CheckLeaves, and knows their roots.
func CheckTilesFrom(v *store.View, roots []Hash) error {
	want := make([]uint64, maxTile+1) // full tiles of each level
	for level, full := 0, Size(v)/TileWidth; full > 0; level, full = level+1, full/TileWidth {
		want[level] = full
	}
	have := make([]uint64, maxTile+1)
	have[0] = firstTile(v)
	for _, tile := range tiles.Scan(v, store.All{}, nil) {
		if tile.Level > maxTile || tile.Number != have[tile.Level] || tile.Number >= want[tile.Level] {
			return fmt.Errorf("block %d/%d of the Merkle tree is stored, but should not exist", tile.Level, tile.Number)
		}
		have[tile.Level]++
		if tile.Level == 0 && tile.Number < uint64(len(roots)) {
			continue
		}
		below := hashesBelow(v, tile.Level, tile.Number)
		if end := (tile.Number + 1) * TileWidth; tile.Level == 1 && end <= uint64(len(roots)) {
			below = slices.Values(roots[end-TileWidth : end])
		}
		if err := tile.compare(below); err != nil {
			return err
		}
	}
	for level := range want {
		if have[level] != want[level] {
			return fmt.Errorf("level %d of the Merkle tree should have %d full blocks, but %d are stored", level, want[level], have[level])
		}
	}
	return nil
}

func checkTile(v *store.View, tile *storedTile) error {
	return tile.compare(hashesBelow(v, tile.Level, tile.Number))
}

func (tile *storedTile) compare(below iter.Seq[Hash]) error {
	if len(tile.Hashes) != TileWidth*HashSize {
		return fmt.Errorf("block %d/%d of the Merkle tree has the wrong size, %d bytes", tile.Level, tile.Number, len(tile.Hashes))
	}
	i := 0
	for hash := range below {
		if hash != Hash(tile.Hashes[i*HashSize:]) {
			return fmt.Errorf("block %d/%d of the Merkle tree: hash %d does not match the entries that it covers", tile.Level, tile.Number, i)
		}
		i++
	}
	return nil
}

// hashesBelow are the hashes a full tile has to hold.
func hashesBelow(v *store.View, level, number uint64) iter.Seq[Hash] {
	return func(yield func(Hash) bool) {
		first := number * TileWidth
		if level > 0 {
			for below := first; below < first+TileWidth; below++ {
				if !yield(tileRoot(v, level-1, below, rootOfTile)) {
					return
				}
			}
			return
		}
		for _, row := range rows.Scan(v, first, first+TileWidth) {
			parsed, err := ParseRow(row.Bytes)
			if row.Err != nil || err != nil || !yield(Leaf(parsed.Entry)) {
				return
			}
		}
	}
}

// VerifyTree compares the tiles that the entries from..to-1 complete with what is below them.
// At the end of the chain it compares the stored head and root too. It returns nil if all fit.
func VerifyTree(v *store.View, from, to uint64) *Fault {
	for level, span := uint64(0), uint64(TileWidth); level < maxTile && span <= to; level, span = level+1, span*TileWidth {
		for number := from / span; number < to/span; number++ {
			if level == 0 && number < firstTile(v) {
				continue
			}
			tile, _ := tiles.Get(v, store.PairOf(store.Uint64(level), store.Uint64(number)))
			tile.Level, tile.Number = level, number // of a missing one too
			if err := checkTile(v, &tile); err != nil {
				return &Fault{Index: number * span, Reason: RootMismatch, Expected: "stored Merkle tree hashes that match these entries", Found: err.Error()}
			}
		}
	}
	if to == 0 || to != Size(v) {
		return nil
	}
	return verifyEnd(v, to)
}

func verifyEnd(v *store.View, size uint64) *Fault {
	state, noState := StateOf(v)
	head, noHead := HeadBefore(v, size)
	root, noRoot := RootAt(StoredTiles{State: v}, size)
	switch err := errors.Join(noState, noHead, noRoot); {
	case err != nil:
		return NewDamagedRow(size-1, err)
	case head != state.Head:
		return &Fault{Index: size, Reason: HeadMismatch, Expected: state.Head.String(), Found: head.String()}
	case root != state.Tree.Root():
		return &Fault{Index: size, Reason: RootMismatch, Expected: state.Tree.Root().String(), Found: root.String()}
	}
	return nil
}

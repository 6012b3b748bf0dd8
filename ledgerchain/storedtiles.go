package ledgerchain

import (
	"errors"
	"slices"
	"sync/atomic"

	"coffer/store"
)

// ErrNoTile is the answer for a tile that reaches beyond the tree.
var ErrNoTile = errors.New("the tree has no such tile")

// StoredTiles is the TileReader of a state. Only full tiles are stored: the last one of
// each level is computed from what is below it.
type StoredTiles struct {
	State store.Reader
	Cache *TileCache // may be nil; only for views, since a batch can be dropped
}

// TileCache remembers the unfinished tiles of one ledger, which cost up to 65,000 hashes each.
// The zero value is ready, and safe for concurrent use.
type TileCache struct {
	levels [maxTile + 1]atomic.Pointer[readTile]
}

// ReadTile implements TileReader for trees of at most Size leaves.
func (s StoredTiles) ReadTile(level int, index uint64, width int) ([]Hash, error) {
	if !s.holds(level, index, width) {
		return nil, ErrNoTile
	}
	hashes := make([]Hash, width)
	tile, _ := tiles.Get(s.State, store.PairOf(store.Uint64(level), store.Uint64(index)))
	if len(tile.Hashes) == TileWidth*HashSize {
		for i := range hashes {
			hashes[i] = Hash(tile.Hashes[i*HashSize:])
		}
		return hashes, nil
	}
	known := copy(hashes, s.known(level, index))
	for i := known; i < width; i++ {
		if below := index*TileWidth + uint64(i); level == 0 {
			hashes[i] = Leaf(RowAt(s.State, below).Entry)
		} else {
			hashes[i] = tileRoot(s.State, uint64(level-1), below, rootOfTile)
		}
	}
	if s.Cache != nil && known < width && (level > 0 || index >= firstTile(s.State)) {
		s.Cache.levels[level].Store(&readTile{level, index, slices.Clone(hashes)})
	}
	return hashes, nil
}

// AppendTile appends the bytes of a tile of any kind, as C2SP serves it.
func (s StoredTiles) AppendTile(dst []byte, t Tile) ([]byte, error) {
	if t.Kind == HashTile {
		hashes, err := s.ReadTile(t.Level, t.Index, t.Width)
		for i := range hashes {
			dst = append(dst, hashes[i][:]...)
		}
		return dst, err
	}
	if !s.holds(0, t.Index, t.Width) {
		return dst, ErrNoTile
	}
	for i := range uint64(t.Width) {
		if row := RowAt(s.State, t.Index*TileWidth+i); t.Kind == EntriesTile {
			dst = AppendTileEntry(dst, row.Entry)
		} else {
			dst = AppendTileOpening(dst, row.Opening)
		}
	}
	return dst, nil
}

func (s StoredTiles) holds(level int, index uint64, width int) bool {
	return level >= 0 && level <= maxTile && width >= 0 && width <= TileWidth && index <= MaxSize/TileWidth &&
		index*TileWidth+uint64(width) <= Size(s.State)>>(tileHeight*level)
}

// known returns the first hashes of an unfinished tile, as far as the cache or the appender has them.
func (s StoredTiles) known(level int, index uint64) []Hash {
	if s.Cache != nil {
		if cached := s.Cache.levels[level].Load(); cached != nil && cached.index == index {
			return cached.hashes
		}
	}
	if e, _ := ends.Get(s.State, "end"); level < len(e.open) && index == e.State.Head.Size>>(tileHeight*(level+1)) {
		return e.open[level]
	}
	return nil
}

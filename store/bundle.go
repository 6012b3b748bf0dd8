package store

import (
	"bytes"
	"encoding/binary"
	"slices"
	"sync"

	"github.com/klauspost/compress/s2"

	"coffer/store/rowpack"
)

// From version 2 on, the blocks of a journal are compressed four at a time: its rows repeat their
// ids and names. The chain has no bundles, because it is read at random: see compressBlock.
const (
	bundleVersion = 2
	bundleRows    = 4 * blockRows // from a multiple of it on
	bundleMark    = 0xfe          // ends the key, behind the number of the last row
	bundleLimit   = 4 << 16       // bytes of its blocks
)

// bundle is blocks, one behind the other. The file has them compressed with S2.
type bundle []byte

// bundleKey is the key of the bundle that would hold a row.
func bundleKey(sequence uint64) []byte {
	return append(binary.BigEndian.AppendUint64(make([]byte, 0, 9), sequence|(bundleRows-1)), bundleMark)
}

// bundleStart returns the number of the first row, if key is that of a bundle.
func bundleStart(key []byte) (first uint64, ok bool) {
	if len(key) != 9 || key[8] != bundleMark || key[7]%bundleRows != bundleRows-1 {
		return 0, false
	}
	return binary.BigEndian.Uint64(key) - (bundleRows - 1), true
}

// compress returns what the file holds of so many sealed rows, nil if they are too large.
func compress(rows *[bundleRows][]byte) []byte {
	buffer := scratch.Get().(*[]byte)
	defer scratch.Put(buffer)
	blocks := (*buffer)[:0]
	for first := 0; first < bundleRows; first += blockRows {
		blocks = appendBlock(blocks, (*[blockRows][]byte)(rows[first:]))
		if blocks == nil {
			return nil
		}
	}
	*buffer = slices.Grow(blocks, s2.MaxEncodedLen(len(blocks)))
	room := (*buffer)[len(blocks):cap(*buffer)]
	return bytes.Clone(s2.Encode(room, blocks)) //nolint:staticcheck // S2 is the stored format, whatever has superseded it.
}

var packers = sync.Pool{New: func() any { return new(rowpack.Packer) }}

// packBundle is compress from packedVersion on. It prefers packedMark and a rowpack.Pack, of which a read
// unpacks only one row. But S2 does better with rows of many lengths.
func packBundle(rows *[bundleRows][]byte) []byte {
	compressed := compress(rows)
	if compressed == nil {
		return nil
	}
	packer := packers.Get().(*rowpack.Packer)
	defer packers.Put(packer)
	buffer := scratch.Get().(*[]byte)
	defer scratch.Put(buffer)
	stored, count := packer.Append(append((*buffer)[:0], packedMark...), rows[:], rowpack.MaxSize)
	*buffer = stored
	if count < bundleRows || len(stored) > len(compressed)+len(compressed)/16 {
		return compressed
	}
	return bytes.Clone(stored)
}

// expand reverses S2, up to a limit of bytes. What is damaged gives none, so its rows fail their checksums.
func expand(stored []byte, limit int) []byte {
	if size, err := s2.DecodedLen(stored); err != nil || size > limit {
		return nil
	}
	expanded, err := s2.Decode(nil, stored)
	if err != nil {
		return nil
	}
	return expanded
}

// block returns the block of a row, an empty one if its place cannot be found.
func (u bundle) block(sequence uint64) block {
	var found block
	for range sequence%bundleRows/blockRows + 1 {
		if len(u) < blockHeader || block(u).end(blockRows-1) > len(u) {
			return block{}
		}
		end := block(u).end(blockRows - 1)
		found, u = block(u[:end]), u[end:]
	}
	return found
}

// completeUnit joins the last rows of the file with the first of a tail, so that the size of a
// journal does not depend on how many rows a flush brings. It returns the rest of the tail.
func completeUnit(to *summedTree, stored fileRows, t tail, form journalForm) (rest tail, err error) {
	unit := form.unitRows()
	held := int(t.first % uint64(unit))
	if held == 0 || held+len(t.rows) < unit {
		return t, nil
	}
	rows := make([][]byte, unit)
	var keys [][]byte
	l := stored.seek(journalKey(t.first - uint64(held)))
	for i := range held {
		key := journalKey(t.first - uint64(held-i))
		if !bytes.Equal(l.key, key) {
			Corrupt(stored.bucket.name, key, errMissingRow)
		}
		stored.bucket.mustOpen(key, l.value)
		if rows[i] = l.value; l.packed.rows == 0 {
			keys = append(keys, key)
		} else if i%blockRows == 0 {
			keys = append(keys, blockKey(l.sequence))
		}
		l.next()
	}
	taken := copy(rows[held:], t.rows)
	under, value, count := tail{t.first - uint64(held), rows}.front(form)
	if count < unit {
		return t, nil
	}
	stored.cover(keys[0], allLeaves, true) // Leaves that become small are merged with the one before.
	for _, key := range keys {
		if err := to.Delete(key); err != nil {
			return t, err
		}
	}
	return tail{t.first + uint64(taken), t.rows[taken:]}, to.Put(under, value)
}

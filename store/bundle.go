package store

import (
	"bytes"
	"encoding/binary"
	"slices"
	"sync"

	"github.com/klauspost/compress/s2"

	"coffer/store/rowpack"
)

// From state-machine version 2 on, a journal's blocks are compressed four at a time, as a bundle, because neighbouring rows
// repeat the same ids and names. The hash chain is read at random, so it has no bundles: see compressBlock.
const (
	bundleVersion = 2
	bundleRows    = 4 * blockRows // a bundle starts at a row number that is a multiple of this
	bundleMark    = 0xfe          // last byte of a bundle's key, after the number of its last row
	bundleLimit   = 4 << 16       // maximum bytes of a bundle before compression
)

// bundle is a concatenation of uncompressed blocks. The file stores it compressed with S2.
type bundle []byte

// bundleKey is the key of the bundle that would hold a row.
func bundleKey(sequence uint64) []byte {
	return append(binary.BigEndian.AppendUint64(make([]byte, 0, 9), sequence|(bundleRows-1)), bundleMark)
}

// bundleStart reports whether key is the key of a bundle, and if so returns the number of the bundle's first row.
func bundleStart(key []byte) (first uint64, ok bool) {
	if len(key) != 9 || key[8] != bundleMark || key[7]%bundleRows != bundleRows-1 {
		return 0, false
	}
	return binary.BigEndian.Uint64(key) - (bundleRows - 1), true
}

// compress returns the S2-compressed bundle of the sealed rows, or nil if they are too large for their blocks.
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

// packBundle replaces compress from packedVersion on. It prefers to return packedMark followed by a rowpack.Pack, because a
// read then unpacks only one row. S2 does better with rows of many different lengths, so packBundle returns the S2 form if
// the pack would be more than a sixteenth larger, or cannot hold all rows.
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

// expand decompresses S2 data. It returns nil if the data is damaged or would exceed limit bytes. The rows read from that
// result then fail their checksums, which is how the damage gets reported.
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

// block returns the block that holds the given row, or an empty block if the bundle is malformed.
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

// completeUnit completes the partly filled block or bundle at the end of a journal. It combines the last rows in the file
// with the first rows of t and stores them under one key, so that the journal's size on disk does not depend on how many
// rows each flush writes. It returns the rows of t that are still to be written.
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
	stored.cover(keys[0], allLeaves, true) // bbolt merges a leaf that shrinks with the previous one, so verify that too.
	for _, key := range keys {
		if err := to.Delete(key); err != nil {
			return t, err
		}
	}
	return tail{t.first + uint64(taken), t.rows[taken:]}, to.Put(under, value)
}

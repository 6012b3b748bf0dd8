package store

import (
	"bytes"
	"encoding/binary"
	"slices"

	"github.com/klauspost/compress/s2"
)

// From version 2 on, the blocks of a journal are compressed four at a time: its rows repeat their
// ids and names. The chain is left as it is, because it is read at random and is half hashes.
const (
	bundleVersion = 2
	bundleRows    = 4 * blockRows // from a multiple of it on
	bundleMark    = 0xfe          // ends the key, behind the number of the last row
	bundleLimit   = 4 << 16       // bytes of its blocks
)

// bundle is blocks, one behind the other. The file has them compressed with S2.
type bundle []byte

// bundled reports whether a state of a version may hold bundles of a journal.
func (b *bucket) bundled(version uint32) bool { return version >= bundleVersion && !b.chained }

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

// expand reverses compress. What is damaged gives an empty bundle, whose rows fail their checksums.
func expand(stored []byte) bundle {
	if size, err := s2.DecodedLen(stored); err != nil || size > bundleLimit {
		return bundle{}
	}
	blocks, err := s2.Decode(nil, stored)
	if err != nil || blocks == nil {
		return bundle{}
	}
	return blocks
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

// completeBundle joins the last rows of the file with the first of a tail, so that the size of a
// journal does not depend on how many rows a flush brings. It returns the rest of the tail.
func completeBundle(to *summedTree, stored fileRows, t tail) (rest tail, err error) {
	held := int(t.first % bundleRows)
	if held == 0 || held+len(t.rows) < bundleRows {
		return t, nil
	}
	var rows [bundleRows][]byte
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
	value := compress(&rows)
	if value == nil {
		return t, nil
	}
	stored.cover(keys[0], allLeaves, true) // Leaves that become small are merged with the one before.
	for _, key := range keys {
		if err := to.Delete(key); err != nil {
			return t, err
		}
	}
	return tail{t.first + uint64(taken), t.rows[taken:]}, to.Put(bundleKey(t.first), value)
}

package store

import (
	"bytes"
	"encoding/binary"
	"math"
	"slices"

	"github.com/klauspost/compress/s2"
)

// A statement reads the chain at random, so a block of it is compressed in sections, and a read expands only one.
//
//	block   = packedMark | for each section: its length (u16), and the section compressed with S2
//	section = for each row: its length (u16), and the sealed row
const (
	sectionRows  = 8
	sectionLimit = math.MaxUint16 // bytes of a section, compressed or not
)

// compressBlock returns the compressed form of a block's rows, nil if they are too large for a block.
// The length of a section then fits, since S2 adds fewer bytes than the header of that block has.
func compressBlock(rows *[blockRows][]byte) []byte {
	if blockSize(rows) > math.MaxUint16 {
		return nil
	}
	buffer := scratch.Get().(*[]byte)
	defer scratch.Put(buffer)
	stored := append((*buffer)[:0], packedMark...)
	for section := range slices.Chunk(rows[:], sectionRows) {
		start := len(stored)
		for _, row := range section {
			stored = appendSized(stored, row)
		}
		stored = slices.Grow(stored, s2.MaxEncodedLen(len(stored)-start))
		compressed := s2.Encode(stored[len(stored):cap(stored)], stored[start:]) //nolint:staticcheck // S2 is the stored format.
		stored = appendSized(stored[:start], compressed)
	}
	*buffer = stored
	return bytes.Clone(stored)
}

// expandSection returns the section that holds a row. What is damaged gives an empty one, whose rows fail their checksums.
func expandSection(sections []byte, sequence uint64) []byte {
	return expand(sizedAt(sections, sequence%blockRows/sectionRows), sectionLimit)
}

func appendSized(list, item []byte) []byte {
	return append(binary.BigEndian.AppendUint16(list, uint16(len(item))), item...)
}

// sizedAt returns an item of a list that appendSized has made, and an empty one if the list ends before.
func sizedAt(list []byte, place uint64) (item []byte) {
	for range place + 1 {
		if len(list) < 2 {
			return []byte{}
		}
		end := 2 + int(binary.BigEndian.Uint16(list))
		if end > len(list) {
			return []byte{}
		}
		item, list = list[2:end:end], list[end:]
	}
	return item
}

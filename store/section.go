package store

import (
	"bytes"
	"encoding/binary"
	"math"
	"slices"

	"github.com/klauspost/compress/s2"
)

// Account statements read the hash chain at random positions. So a block of the chain is compressed in sections, and a read
// decompresses only one section.
//
//	block   = packedMark | for each section: its length (u16), and the section compressed with S2
//	section = for each row: its length (u16), and the sealed row
const (
	sectionRows  = 8
	sectionLimit = math.MaxUint16 // bytes of a section, compressed or not
)

// compressBlock returns the compressed form of a block's rows, or nil if they are too large for a plain block. If they fit a
// plain block, each section's length fits into 16 bits, because S2 adds fewer bytes than the plain block's header takes.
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

// expandSection decompresses the section that holds a row. Damaged data gives an empty section, whose rows fail their
// checksums.
func expandSection(sections []byte, sequence uint64) []byte {
	return expand(sizedAt(sections, sequence%blockRows/sectionRows), sectionLimit)
}

func appendSized(list, item []byte) []byte {
	return append(binary.BigEndian.AppendUint16(list, uint16(len(item))), item...)
}

// sizedAt returns the item at index place of a list built by appendSized, or an empty slice if the list is too short.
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

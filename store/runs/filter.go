package runs

import (
	"encoding/binary"
	"hash/crc32"

	"github.com/cespare/xxhash/v2"
)

// These numbers and hashOf are part of the file's format. About two of a thousand absent keys pass a filter.
const (
	lineSize    = 64 // a cache line
	lineBits    = 8 * (lineSize - crc32.Size)
	keysPerLine = 32
	probes      = 8
	seedSize    = 4
)

// goldenRatio stirs the bits of a number that is multiplied by it.
const goldenRatio = 0x9e3779b97f4a7c15

// filterKeys is the most keys of one filter. With its bounds it then takes nearly 8 KiB.
const filterKeys = 124 * keysPerLine

func hashOf(key []byte) uint64 { return xxhash.Sum64(key) }

// filter is a Bloom filter in which all bits of a key lie in one line. Its payload is the seed and then
// the lines. The filter that ends a series has no payload.
type filter struct {
	seed  uint32
	lines []byte
}

// filterLine is one line of a filter. It ends with a checksum that starts from the filter's seed
// plus the line's number. An empty filter has an empty line, which no key passes.
type filterLine struct {
	seed  uint32
	bytes []byte
}

// appendFilter appends the payload of the filter of some hashes, at least one.
func appendFilter(dst []byte, seed uint32, hashes []uint64) []byte {
	lines := (len(hashes) + keysPerLine - 1) / keysPerLine
	dst = binary.BigEndian.AppendUint32(dst, seed)
	start := len(dst)
	dst = append(dst, make([]byte, lines*lineSize)...)
	f := filter{seed: seed, lines: dst[start:]}
	for _, hash := range hashes {
		line := f.lineFor(hash)
		for range probes {
			var bit uint64
			hash, bit = nextProbe(hash)
			line.bytes[bit/8] |= 1 << (bit % 8)
		}
	}
	for number := range lines {
		line := f.line(number)
		binary.BigEndian.PutUint32(line.bytes[lineBits/8:], line.checksum())
	}
	return dst
}

// filterOf splits the payload of a part of the series. Its lines are verified when they are used.
func (s series) filterOf(p *part) filter {
	if len(p.payload) == 0 {
		return filter{}
	}
	if len(p.payload) < seedSize+lineSize {
		s.file.Damaged(s.keyOf(p), errFilter)
	}
	return filter{seed: binary.BigEndian.Uint32(p.payload), lines: p.payload[seedSize:]}
}

// lineFor returns the line that has the bits of a key with this hash. It does not read that line.
func (f filter) lineFor(hash uint64) filterLine {
	lines := uint64(len(f.lines)) / lineSize
	if lines == 0 {
		return filterLine{}
	}
	return f.line(int((hash >> 32) * lines >> 32))
}

func (f filter) line(number int) filterLine {
	return filterLine{seed: f.seed + uint32(number), bytes: f.lines[number*lineSize:][:lineSize]}
}

func (l filterLine) checksum() uint32 { return crc32.Update(l.seed, castagnoli, l.bytes[:lineBits/8]) }

// passes reports whether the run may have a key with this hash, by that key's line in a filter of the series.
func (s series) passes(line filterLine, hash uint64) bool {
	if len(line.bytes) == 0 {
		return false
	}
	if binary.BigEndian.Uint32(line.bytes[lineBits/8:]) != line.checksum() {
		s.file.Damaged(s.storedKey(keyMark, nil), errFilter)
	}
	for range probes {
		var bit uint64
		hash, bit = nextProbe(hash)
		if line.bytes[bit/8]&(1<<(bit%8)) == 0 {
			return false
		}
	}
	return true
}

// nextProbe stirs a hash, and takes the place of a bit from its upper half.
func nextProbe(hash uint64) (next, bit uint64) {
	next = hash * goldenRatio
	return next, (next >> 32) * lineBits >> 32
}

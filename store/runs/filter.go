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

// filter is a Bloom filter in which all bits of a key lie in one line. It is a seed and then the lines,
// each of which ends with a checksum that starts from the seed plus the line's number. The
// filter that ends a series is empty.
type filter []byte

// appendFilter appends the filter of some hashes, at least one.
func appendFilter(dst []byte, seed uint32, hashes []uint64) []byte {
	lines := (len(hashes) + keysPerLine - 1) / keysPerLine
	start := len(dst)
	dst = binary.BigEndian.AppendUint32(dst, seed)
	dst = append(dst, make([]byte, lines*lineSize)...)
	f := filter(dst[start:])
	for _, hash := range hashes {
		line := f.line(f.lineOf(hash))
		for range probes {
			var bit uint64
			hash, bit = nextProbe(hash)
			line[bit/8] |= 1 << (bit % 8)
		}
	}
	for number := range lines {
		binary.BigEndian.PutUint32(f.line(number)[lineBits/8:], f.checksum(number))
	}
	return dst
}

// mayHold tells whether the filter's rows may have a key with this hash. The answer counts only if ok.
func (f filter) mayHold(hash uint64) (may, ok bool) {
	if len(f) < seedSize+lineSize {
		return false, len(f) == 0
	}
	number := f.lineOf(hash)
	line := f.line(number)
	if binary.BigEndian.Uint32(line[lineBits/8:]) != f.checksum(number) {
		return false, false
	}
	for range probes {
		var bit uint64
		hash, bit = nextProbe(hash)
		if line[bit/8]&(1<<(bit%8)) == 0 {
			return false, true
		}
	}
	return true, true
}

// passes tells whether a key with this hash passes the filter in a payload of the series.
func (s series) passes(payload []byte, hash uint64) bool {
	may, ok := filter(payload).mayHold(hash)
	if !ok {
		s.file.Damaged(s.storedKey(keyMark, nil), errFilter)
	}
	return may
}

func (f filter) lineOf(hash uint64) int {
	lines := uint64(len(f)-seedSize) / lineSize
	return int((hash >> 32) * lines >> 32)
}

func (f filter) line(number int) []byte { return f[seedSize+number*lineSize:][:lineSize] }

func (f filter) checksum(number int) uint32 {
	return crc32.Update(binary.BigEndian.Uint32(f)+uint32(number), castagnoli, f.line(number)[:lineBits/8])
}

// nextProbe stirs a hash, and takes the place of a bit from its upper half.
func nextProbe(hash uint64) (next, bit uint64) {
	next = hash * goldenRatio
	return next, (next >> 32) * lineBits >> 32
}

package runs

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
)

// part is one stored value of a run. It covers the keys above low, up to and including high.
// Both bounds are keys that the run holds.
type part struct {
	low     []byte // empty in the first part
	high    []byte // nil in the empty part that ends a series
	payload []byte
}

func (p *part) isEnd() bool { return p.high == nil }

// series is the parts of one kind of one run, which together cover all keys.
type series struct {
	file File
	run  uint64
	kind byte
}

// The kinds of series.
const (
	filterKind = 'f'
	rowKind    = 'r'
)

// A stored key has one of these bytes behind the prefix of its series.
const (
	keyMark = 0
	endMark = 1
)

const (
	idSize     = 8
	prefixSize = idSize + 1
	// partOverhead is what a part takes in the file beside its bounds and its payload.
	partOverhead = prefixSize + 1 + 2 + crc32.Size + ChecksumSize
)

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// storedKey is the key in the file that has a mark, and a key of the table behind it.
func (s series) storedKey(mark byte, key []byte) []byte {
	stored := make([]byte, 0, prefixSize+1+len(key)+1)
	stored = binary.BigEndian.AppendUint64(stored, s.run)
	stored = append(stored, s.kind, mark)
	return append(stored, key...)
}

func (s series) keyOf(p *part) []byte {
	if p.isEnd() {
		return s.storedKey(endMark, nil)
	}
	return s.storedKey(keyMark, p.high)
}

// find returns the part that covers a key. An empty key finds the first part.
func (s series) find(key []byte) part {
	wanted := s.storedKey(keyMark, key)
	p := s.read(wanted)
	isCovered := len(p.low) == 0 || bytes.Compare(p.low, key) < 0
	if !isCovered {
		s.file.Damaged(wanted, errMissingPart)
	}
	return p
}

// after returns the part that follows one which is not the end.
func (s series) after(before *part) part {
	wanted := append(s.storedKey(keyMark, before.high), 0)
	p := s.read(wanted)
	if !bytes.Equal(p.low, before.high) {
		s.file.Damaged(wanted, errMissingPart)
	}
	return p
}

// before returns the part in front of one which is not the first.
func (s series) before(after *part) part {
	p := s.find(after.low)
	if !bytes.Equal(p.high, after.low) {
		s.file.Damaged(s.keyOf(after), errMissingPart)
	}
	return p
}

func (s series) end() part { return s.read(s.storedKey(endMark, nil)) }

// read returns the first part of the series at or behind a stored key. A block has passed its
// checksum. Of a filter only the header has, because each of its lines has a checksum.
func (s series) read(wanted []byte) part {
	var key, value []byte
	if s.kind == filterKind {
		key, value = s.file.Peek(wanted)
	} else {
		key, value = s.file.Seek(wanted)
	}
	isOfSeries := len(key) > prefixSize && bytes.Equal(key[:prefixSize], wanted[:prefixSize])
	if !isOfSeries || bytes.Compare(key, wanted) < 0 {
		s.file.Damaged(wanted, errMissingPart)
	}
	p, ok := parsePart(key, value)
	if !ok {
		s.file.Damaged(key, errHeader)
	}
	return p
}

func parsePart(key, value []byte) (p part, ok bool) {
	if len(value) < 2 {
		return part{}, false
	}
	lowEnd := 2 + int(binary.BigEndian.Uint16(value))
	if len(value) < lowEnd+crc32.Size {
		return part{}, false
	}
	p.low = value[2:lowEnd]
	p.payload = value[lowEnd+crc32.Size:]
	if key[prefixSize] == keyMark {
		p.high = key[prefixSize+1:]
	}
	return p, binary.BigEndian.Uint32(value[lowEnd:]) == headerChecksum(key, p.low, len(p.payload))
}

// headerChecksum covers the payload's length too, since that decides which line of a filter has a key.
func headerChecksum(key, low []byte, payloadSize int) uint32 {
	sum := crc32.Update(uint32(payloadSize), castagnoli, key)
	return crc32.Update(sum, castagnoli, low)
}

// writableSeries is a series in a file that is being written.
type writableSeries struct {
	series
	out WritableFile
}

func seriesIn(file WritableFile, run uint64, kind byte) writableSeries {
	return writableSeries{series: series{file: file, run: run, kind: kind}, out: file}
}

// put stores a copy of a part.
func (s writableSeries) put(p part) {
	key := s.keyOf(&p)
	value := make([]byte, 0, 2+len(p.low)+crc32.Size+len(p.payload)+ChecksumSize)
	value = binary.BigEndian.AppendUint16(value, uint16(len(p.low)))
	value = append(value, p.low...)
	value = binary.BigEndian.AppendUint32(value, headerChecksum(key, p.low, len(p.payload)))
	s.out.Put(key, append(value, p.payload...))
}

func (s writableSeries) delete(p *part) { s.out.Delete(s.keyOf(p)) }

// lowerHigh makes a part end at an earlier key. If that is its low bound, the part is deleted.
func (s writableSeries) lowerHigh(p part, high []byte) {
	next := s.after(&p)
	s.delete(&p)
	if !bytes.Equal(high, p.low) {
		p.high = high
		s.put(p)
	}
	next.low = high
	s.put(next)
}

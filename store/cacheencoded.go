package store

import (
	"bytes"
	"encoding/binary"
	"hash/maphash"
)

// encodedCache is the second level of the writer's cache. It holds sealed rows that do not fit into the first level. They
// take a third of their decoded size, and contain no pointers for the garbage collector to follow.
//
// Rows are appended to a ring of segments, and the oldest segment is evicted as a whole. Every write to a row calls update,
// so a cached row is never stale. Several goroutines may call get concurrently as long as none writes.
type encodedCache struct {
	seed         maphash.Seed
	places       map[uint64]recordPlace // by the hash of rank and key
	segments     [cacheSegments][]byte
	current      int // the segment that is being filled
	segmentBytes int
}

type recordPlace struct{ segment, offset uint32 }

const (
	cacheSegments   = 1024
	minSegmentBytes = 256
	// growthRoom is the spare bytes in a record, so that a row whose encoded numbers get longer can still be overwritten in
	// place.
	growthRoom = 12
	// maxRecordBytes keeps large rows from pushing many small ones out.
	maxRecordBytes = 2 << 10
)

func newEncodedCache(maxBytes int64) *encodedCache {
	return &encodedCache{
		seed:         maphash.MakeSeed(),
		places:       map[uint64]recordPlace{},
		segmentBytes: max(int(maxBytes/cacheSegments), minSegmentBytes),
	}
}

// cacheRecord is one cached row. It begins with four 16-bit numbers: the record's size, the table's rank, the end of the key
// and the end of the row. The key, the sealed row and spare bytes for its growth follow.
type cacheRecord []byte

// These are the offsets of a record's parts.
const (
	recordSizeAt = 2 * iota
	recordRankAt
	recordKeyEndAt
	recordRowEndAt
	recordKeyAt
)

func (r cacheRecord) number(at int) int   { return int(binary.LittleEndian.Uint16(r[at:])) }
func (r cacheRecord) setNumber(at, n int) { binary.LittleEndian.PutUint16(r[at:], uint16(n)) }
func (r cacheRecord) rank() rank          { return rank(r.number(recordRankAt)) }
func (r cacheRecord) key() []byte         { return r[recordKeyAt:r.number(recordKeyEndAt)] }
func (r cacheRecord) row() []byte         { return r[r.number(recordKeyEndAt):r.number(recordRowEndAt)] }

// setRow overwrites the record's row. It returns false and changes nothing if the new row does not fit.
func (r cacheRecord) setRow(sealed []byte) bool {
	start := r.number(recordKeyEndAt)
	if start+len(sealed) > r.number(recordSizeAt) {
		return false
	}
	copy(r[start:], sealed)
	r.setNumber(recordRowEndAt, start+len(sealed))
	return true
}

func (c *encodedCache) hash(r rank, key []byte) uint64 { return maphash.Bytes(c.seed, key) + uint64(r) }

// find returns nil for a row that is not cached.
func (c *encodedCache) find(r rank, key []byte) cacheRecord {
	place, found := c.places[c.hash(r, key)]
	if !found {
		return nil
	}
	record := cacheRecord(c.segments[place.segment][place.offset:])
	if record.rank() != r || !bytes.Equal(record.key(), key) {
		return nil
	}
	return record
}

// get returns a sealed row, which is valid until the next write to the cache. A nil cache has no rows.
func (c *encodedCache) get(r rank, key []byte) (sealed []byte, found bool) {
	if c == nil {
		return nil, false
	}
	record := c.find(r, key)
	if record == nil {
		return nil, false
	}
	return record.row(), true
}

// add keeps a copy of a row that is not cached, unless the row is too large.
func (c *encodedCache) add(r rank, key, sealed []byte) {
	size := recordKeyAt + len(key) + len(sealed) + growthRoom
	if size > min(maxRecordBytes, c.segmentBytes) {
		return
	}
	if len(c.segments[c.current])+size > cap(c.segments[c.current]) {
		c.advance()
	}
	offset := len(c.segments[c.current])
	c.segments[c.current] = c.segments[c.current][:offset+size]
	record := cacheRecord(c.segments[c.current][offset:])
	record.setNumber(recordSizeAt, size)
	record.setNumber(recordRankAt, int(r))
	record.setNumber(recordKeyEndAt, recordKeyAt+len(key))
	copy(record.key(), key)
	record.setRow(sealed)
	c.places[c.hash(r, key)] = recordPlace{uint32(c.current), uint32(offset)}
}

// update replaces a row if it is cached. A nil row deletes it.
func (c *encodedCache) update(r rank, key, sealed []byte) {
	if c == nil {
		return
	}
	record := c.find(r, key)
	if record == nil {
		return
	}
	if sealed != nil && record.setRow(sealed) {
		return
	}
	delete(c.places, c.hash(r, key))
	if sealed != nil {
		c.add(r, key, sealed)
	}
}

// advance moves on to the next segment of the ring, and evicts the rows that this segment still holds.
func (c *encodedCache) advance() {
	c.current = (c.current + 1) % cacheSegments
	segment := c.segments[c.current]
	for offset := 0; offset < len(segment); {
		record := cacheRecord(segment[offset:])
		hash := c.hash(record.rank(), record.key())
		hasMoved := c.places[hash] != recordPlace{uint32(c.current), uint32(offset)}
		if !hasMoved {
			delete(c.places, hash)
		}
		offset += record.number(recordSizeAt)
	}
	if segment == nil {
		segment = make([]byte, 0, c.segmentBytes)
	}
	c.segments[c.current] = segment[:0]
}

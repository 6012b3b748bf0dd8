package store

import (
	"bytes"
	"encoding/binary"
	"runtime"
)

// encodedCache is the second level of the writer's cache. It holds sealed rows that do not fit into the first level. They
// take a third of their decoded size, and contain no pointers for the garbage collector to follow.
//
// Rows are appended to a ring of segments, and the oldest segment is evicted as a whole. Every write to a row calls update,
// so a cached row is never stale. Several goroutines may call get concurrently as long as none writes.
type encodedCache struct {
	places       placeIndex
	segments     [cacheSegments][]byte
	current      int // the segment that is being filled
	segmentBytes int
}

const (
	cacheSegments   = 1024
	minSegmentBytes = 256
	// Records begin at multiples of recordUnit bytes, so that 32 bits can name each place of a cache of 32 GiB.
	recordUnit      = 8
	maxSegmentBytes = (1<<32/cacheSegments - 1) * recordUnit
	// growthRoom is the spare bytes in a record, so that a row whose encoded numbers get longer can still be overwritten in
	// place.
	growthRoom = 16
	// maxRecordBytes keeps large rows from pushing many small ones out.
	maxRecordBytes = 2 << 10
)

func newEncodedCache(maxBytes int64) *encodedCache {
	return &encodedCache{
		places:       newPlaceIndex(),
		segmentBytes: int(min(max(maxBytes/cacheSegments, minSegmentBytes), maxSegmentBytes)),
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

// recordPlace is the segment and the offset of a record. It is never zero.
type recordPlace uint32

func placeOf(segment, offset int) recordPlace {
	return recordPlace((1+offset/recordUnit)*cacheSegments + segment)
}

func (c *encodedCache) recordAt(place recordPlace) cacheRecord {
	return c.segments[place%cacheSegments][(place/cacheSegments-1)*recordUnit:]
}

// recordHash makes the hash of a record from that of its cell.
func recordHash(r rank, cellHash uint64) uint32 { return uint32(cellHash>>32) + uint32(r) }

// find returns the record with the key of a cell, or nil if that row is not cached.
func (c *encodedCache) find(r rank, wanted *cell) cacheRecord {
	place := c.places.get(recordHash(r, wanted.hash))
	if place == 0 {
		return nil
	}
	record := c.recordAt(place)
	if record.rank() != r || !bytes.Equal(record.key(), wanted.key) {
		return nil
	}
	return record
}

// prefetch has the processor fetch the records of some cells from memory. The loads of each loop do not depend on each other,
// so they overlap, whereas find waits for one after the other.
func (c *encodedCache) prefetch(r rank, cells []*cell) {
	if c == nil {
		return
	}
	var touched byte
	for _, wanted := range cells {
		touched += byte(c.places.slots[c.places.wrap(recordHash(r, wanted.hash))].place)
	}
	for _, wanted := range cells {
		if place := c.places.get(recordHash(r, wanted.hash)); place != 0 {
			record := c.recordAt(place)
			touched += record[0] + record[min(cacheLine, len(record)-1)]
		}
	}
	runtime.KeepAlive(touched)
}

const cacheLine = 64

// get returns a sealed row, which is valid until the next write to the cache. A nil cache has no rows.
func (c *encodedCache) get(r rank, wanted *cell) (sealed []byte, found bool) {
	if c == nil {
		return nil, false
	}
	record := c.find(r, wanted)
	if record == nil {
		return nil, false
	}
	return record.row(), true
}

// add keeps a copy of a row, unless it is cached already or too large.
func (c *encodedCache) add(r rank, key, sealed []byte) {
	size := (recordKeyAt + len(key) + len(sealed) + growthRoom) &^ (recordUnit - 1)
	hash := cellHash(key)
	if size > min(maxRecordBytes, c.segmentBytes) || c.find(r, &cell{key: key, hash: hash}) != nil {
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
	c.places.set(recordHash(r, hash), placeOf(c.current, offset))
}

// update replaces a row if it is cached. A nil row deletes it.
func (c *encodedCache) update(r rank, changed *cell, sealed []byte) {
	if c == nil {
		return
	}
	record := c.find(r, changed)
	if record == nil {
		return
	}
	if sealed != nil && record.setRow(sealed) {
		return
	}
	c.places.delete(recordHash(r, changed.hash))
	if sealed != nil {
		c.add(r, changed.key, sealed)
	}
}

// advance moves on to the next segment of the ring, and evicts the rows that this segment still holds.
func (c *encodedCache) advance() {
	c.current = (c.current + 1) % cacheSegments
	segment := c.segments[c.current]
	for offset := 0; offset < len(segment); {
		record := cacheRecord(segment[offset:])
		hash := recordHash(record.rank(), cellHash(record.key()))
		hasMoved := c.places.get(hash) != placeOf(c.current, offset)
		if !hasMoved {
			c.places.delete(hash)
		}
		offset += record.number(recordSizeAt)
	}
	if segment == nil {
		segment = make([]byte, 0, c.segmentBytes)
	}
	c.segments[c.current] = segment[:0]
}

package store

import (
	"bytes"
	"math/rand/v2"
	"slices"
	"unsafe"
)

// The writer caches decoded rows between log entries, so that a busy row is not read and decoded for each command. All
// tables share one budget, which is at most Options.CacheBytes: see cacheSize. When it is exceeded, the table with the fewest
// recent hits per byte evicts some rows at random. While the cache is full, most rows that are newly read from a large table
// are kept only in the encodedCache.
const (
	// cellOverhead is the memory of a cell and its slot in the cellIndex, excluding the row.
	cellOverhead = int64(unsafe.Sizeof(cell{})) + 48
	// A table evicts 1/evictedShare of its cached rows at once.
	evictedShare = 8
	// A table that takes less than 1/smallShare of the cache is the last to have rows evicted.
	smallShare = 128
	// Each eviction by trimCache lowers every table's hit count by 1/hitDecay, so that recent hits weigh most.
	hitDecay = 64
	// A table is large if it takes more than 1/largeShare of the cache.
	largeShare = 16
	// A full cache admits one in admittedShare of the rows read from a large table, at random. A busy row is read often and
	// so is soon admitted, while the other rows cause few evictions.
	admittedShare = 32
	// overflowShare is the size of the encodedCache as a multiple of Options.CacheBytes.
	overflowShare = 2
)

// weight estimates the memory of a cell with its row. The encoded size approximates the row's strings and slices.
func (s *cells) weight(c *cell) int64 {
	return cellOverhead + int64(s.kind.typ.Size()) + int64(c.encoded)
}

// count adds bytes, which may be negative, to the cache usage of the table and of the whole batch.
func (s *cells) count(bytes int64) {
	s.bytes += bytes
	s.owner.cached += bytes
}

// resize records the new encoded size of a cached cell, and adjusts the cache usage.
func (s *cells) resize(c *cell, encoded int) {
	s.count(int64(encoded) - int64(c.encoded))
	c.encoded = int32(encoded)
}

// passingCell is a cell that was not admitted to the full cache, and may be dropped when the log entry ends.
type passingCell struct {
	set  *cells
	cell *cell
}

// admit adds a cell that fillCell has filled to the cache; uncached is the result of fillCell. If the cache is full, admit
// marks most cells of a large table as passing.
func (s *cells) admit(c *cell, uncached []byte) {
	s.add(c)
	b := s.owner
	if !b.overflows() {
		return
	}
	if s.isLarge() && rand.Uint32N(admittedShare) != 0 && len(b.passing) < maxPassing {
		c.isPassing = true
		b.passing = append(b.passing, passingCell{s, c})
	}
	if uncached != nil {
		s.keepEncoded(c.key, uncached)
	}
}

func (s *cells) isLarge() bool { return s.bytes > s.owner.cacheLimit()/largeShare }

// overflows reports whether newly read rows go into the encodedCache.
func (b *Batch) overflows() bool { return b.isCacheFull() && b.isLive && !b.bulk }

// keepEncoded copies a sealed row of the layers into the encodedCache. While other goroutines read that cache, the row waits
// until they have ended.
func (s *cells) keepEncoded(key, sealed []byte) {
	b := s.owner
	if p := b.preloading; p != nil {
		p.unkept = append(p.unkept, unkeptRow{s, bytes.Clone(key), sealed})
		return
	}
	if b.overflow == nil {
		b.overflow = newEncodedCache(b.db.options.CacheBytes * overflowShare)
	}
	s.overflow = b.overflow
	s.overflow.add(s.rank, key, sealed)
}

// isCacheFull reports whether the cache is near its limit. The threshold leaves a margin of two evictions, so that the cache
// still counts as full just after one.
func (b *Batch) isCacheFull() bool {
	limit := b.cacheLimit()
	return b.cached > limit-2*limit/evictedShare
}

// maxPassing bounds the list of passing cells, since one entry may read any number of rows.
const maxPassing = 64 << 10

// dropPassing drops the passing cells for as long as the cache is full, and keeps the rest. It runs when a log entry ends,
// after the entry's rows have been written.
func (b *Batch) dropPassing() {
	for _, p := range b.passing {
		if p.cell.isPassing && b.isCacheFull() {
			p.set.drop(p.cell)
		}
		p.cell.isPassing = false
	}
	clear(b.passing)
	b.passing = b.passing[:0]
}

// noteHit records that the command has asked for a row that was in the cache.
func (s *cells) noteHit(c *cell) {
	if c.asked != s.owner.command {
		s.hits++
		s.misses <<= 1
		s.noteForSize(c, true)
	}
	s.noteAsked(c)
}

// noteMiss records that the command has asked for a row that had to be read from the layers.
func (s *cells) noteMiss(c *cell) {
	s.misses = s.misses<<1 | 1
	s.noteForSize(c, false)
	s.noteAsked(c)
}

func (s *cells) noteForSize(c *cell, isHit bool) {
	if c.exists && s.isLarge() && s.owner.overflows() {
		s.owner.size.note(isHit)
	}
}

func (s *cells) noteAsked(c *cell) {
	c.asked = s.owner.command
	c.read = c.read || c.exists // A key that is only checked before its insert, like a reference, is seldom read again.
}

// evict drops about 1/evictedShare of the table's cached rows, and at least one. The current log entry must not have written
// any row of the table. The victims are spread over the whole cellIndex, because otherwise some parts of that hash table
// would become empty and the others crowded.
func (s *cells) evict() {
	known := slices.AppendSeq(make([]*cell, 0, s.known.count), s.known.all())
	for group := range slices.Chunk(known, evictedShare) {
		s.drop(group[rand.IntN(len(group))])
	}
	s.known.shrink()
}

// trimCache evicts rows until the cache is within its limit. It runs between two log entries.
func (b *Batch) trimCache() {
	b.size.judge()
	limit := b.cacheLimit()
	for b.cached > limit {
		var victim *cells
		for _, s := range b.tables {
			if s == nil || s.bytes == 0 {
				continue
			}
			s.hits -= s.hits / hitDecay
			if victim == nil || s.waste(limit) > victim.waste(limit) {
				victim = s
			}
		}
		victim.evict()
	}
}

// waste returns the table's cached bytes per recent hit; trimCache evicts from the table with the highest value. It returns
// 0 for a small table.
func (s *cells) waste(limit int64) float64 {
	if s.bytes <= limit/smallShare {
		return 0
	}
	return float64(s.bytes) / (1 + s.hits)
}

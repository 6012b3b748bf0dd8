package store

import (
	"math/rand/v2"
	"slices"
	"unsafe"
)

// The writer keeps decoded rows between entries, so that a busy row is not read and decoded for each
// command. All tables share Options.CacheBytes. When they need more, the table whose memory has spared
// the fewest reads of late forgets some rows at random, and most further rows stay only in the encodedCache.
const (
	// cellOverhead is a cell with its place in the index, without its row.
	cellOverhead = int64(unsafe.Sizeof(cell{})) + 48
	// evictedShare is the part of a table's rows that it forgets at once.
	evictedShare = 8
	// A table that takes less than 1/smallShare of the cache is the last to forget rows.
	smallShare = 128
	// hitDecay is the part of its hits that a table forgets with each eviction.
	hitDecay = 64
	// A table is large if it takes more than 1/largeShare of the cache.
	largeShare = 16
	// A full cache keeps one in admittedShare of the rows that it reads of a large table. So a busy
	// row soon stays, and the others cause few evictions.
	admittedShare = 32
	// overflowShare is how many times Options.CacheBytes the rows of the encodedCache may take.
	overflowShare = 2
)

// weight is about the memory of a cell: its row has about as many bytes of texts and lists as its encoding.
func (s *cells) weight(c *cell) int64 {
	return cellOverhead + int64(s.kind.typ.Size()) + int64(c.encoded)
}

// count adds to the memory that the table's rows take.
func (s *cells) count(bytes int64) {
	s.bytes += bytes
	s.owner.cached += bytes
}

// resize notes the size of a known cell's encoding.
func (s *cells) resize(c *cell, encoded int) {
	s.count(int64(encoded) - int64(c.encoded))
	c.encoded = int32(encoded)
}

// passingCell is a cell that may have to be forgotten when the entry ends.
type passingCell struct {
	set  *cells
	cell *cell
}

// admit makes a filled cell known. The caller passes what fillCell has returned.
func (s *cells) admit(key []byte, c *cell, uncached []byte) {
	s.add(key, c)
	b := s.owner
	if !b.isCacheFull() || !b.isLive || b.bulk {
		return
	}
	isLarge := s.bytes > b.db.options.CacheBytes/largeShare
	if isLarge && rand.Uint32N(admittedShare) != 0 && len(b.passing) < maxPassing {
		c.isPassing = true
		b.passing = append(b.passing, passingCell{s, c})
	}
	if uncached == nil {
		return
	}
	if b.overflow == nil {
		b.overflow = newEncodedCache(b.db.options.CacheBytes * overflowShare)
	}
	s.overflow = b.overflow
	s.overflow.add(s.rank, c.key, uncached)
}

// isCacheFull is true also just after an eviction.
func (b *Batch) isCacheFull() bool {
	limit := b.db.options.CacheBytes
	return b.cached > limit-2*limit/evictedShare
}

// maxPassing bounds the list of passing cells, since one entry may read any number of rows.
const maxPassing = 64 << 10

// dropPassing forgets the rows that were not admitted, unless there is room for them. Their entry is written.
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

// noteHit records that the command has asked for a row that the writer knew.
func (s *cells) noteHit(c *cell) {
	if c.asked != s.owner.command {
		s.hits++
		s.misses <<= 1
	}
	s.noteAsked(c)
}

// noteMiss records that the command has asked for a row that had to be read from the layers.
func (s *cells) noteMiss(c *cell) {
	s.misses = s.misses<<1 | 1
	s.noteAsked(c)
}

func (s *cells) noteAsked(c *cell) {
	c.asked = s.owner.command
	c.read = c.read || c.exists // A row that is asked for only to be created, such as a reference, is seldom read again.
}

// evict forgets some of the rows, at least one. No row of the table may be written by the entry.
// It takes them from all over the index, which would otherwise empty some of its parts and crowd the others.
func (s *cells) evict() {
	known := slices.AppendSeq(make([]*cell, 0, s.known.count), s.known.all())
	for group := range slices.Chunk(known, evictedShare) {
		s.drop(group[rand.IntN(len(group))])
	}
}

// trimCache brings the memory of all known rows within its limit, between two entries.
func (b *Batch) trimCache() {
	limit := b.db.options.CacheBytes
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

// waste is the memory that the table takes for each read that it has spared. It is 0 for a small table.
func (s *cells) waste(limit int64) float64 {
	if s.bytes <= limit/smallShare {
		return 0
	}
	return float64(s.bytes) / (1 + s.hits)
}

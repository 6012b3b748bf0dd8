package store

// If the rows in use far outnumber those that the writer can keep decoded, most lookups miss however it chooses. The decoded rows
// then cost more than they save, because the garbage collector follows them and they crowd the processor's caches. So the writer
// shrinks that level of its cache, and relies on the encodedCache. Later it tries the full size again.
const (
	// judgedLookups is how many lookups in large tables the writer counts before it judges its cache.
	judgedLookups = 256 << 10
	// The cache shrinks if fewer than one in minHitShare of those lookups were hits.
	minHitShare = 3
	// It then has 1/shrunkShare of Options.CacheBytes, until shrunkJudgements further judgements have passed.
	shrunkShare      = 8
	shrunkJudgements = 32
)

// cacheSize decides how much memory the writer's decoded rows may take.
type cacheSize struct {
	lookups, hits int
	shrunkFor     int // how many more judgements
}

// note counts a lookup of an existing row in a large table, while the cache is full.
func (s *cacheSize) note(isHit bool) {
	s.lookups++
	if isHit {
		s.hits++
	}
}

// judge runs between two log entries.
func (s *cacheSize) judge() {
	if s.lookups < judgedLookups {
		return
	}
	switch {
	case s.shrunkFor > 0:
		s.shrunkFor--
	case s.hits < s.lookups/minHitShare:
		s.shrunkFor = shrunkJudgements
	}
	s.lookups = 0
	s.hits = 0
}

// cacheLimit returns the bytes that the decoded rows may take at present.
func (b *Batch) cacheLimit() int64 {
	if b.size.shrunkFor > 0 {
		return b.db.options.CacheBytes / shrunkShare
	}
	return b.db.options.CacheBytes
}

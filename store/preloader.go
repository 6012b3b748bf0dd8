package store

// Preloader reads the rows of one part of a Preloading, on a goroutine of its own.
type Preloader struct {
	under  *View
	cache  *encodedCache
	tables []*preloadedRows
	key    []byte
	done   chan any // gets the value of a panic, or nil
}

// preloadedRows are the rows that a Preloader has read from one table.
type preloadedRows struct {
	table    *untypedTable
	cells    []*cell
	uncached [][]byte // for each cell, the result of fillCell
	pool     cellPool
}

// idlePreloader returns a Preloader without rows. It reuses an earlier one for the sake of its cells.
func (b *Batch) idlePreloader() *Preloader {
	var p *Preloader
	if last := len(b.preloaders) - 1; last >= 0 {
		p = b.preloaders[last]
		b.preloaders = b.preloaders[:last]
	} else {
		p = &Preloader{done: make(chan any, 1)}
	}
	p.under = b.under
	p.cache = b.overflow
	return p
}

// Preload reads the rows with the given keys for the command. It returns them as they were before the log entry, with a zero
// row for each absent one. Use them only to choose further rows to preload, and do not modify or retain them.
func (t *Table[K, T]) Preload(p *Preloader, keys []K) []*T {
	cells := p.load(t.untyped, len(keys), func(dst []byte, i int) []byte { return keys[i].appendKey(dst) })
	rows := make([]*T, len(cells))
	for i, c := range cells {
		rows[i] = c.row.(*T)
	}
	return rows
}

func (p *Preloader) load(t *untypedTable, count int, appendKey func(dst []byte, i int) []byte) []*cell {
	rows := p.rowsOf(t)
	first := len(rows.cells)
	for i := range count {
		p.key = appendKey(p.key[:0], i)
		rows.cells = append(rows.cells, rows.pool.blank(&t.rowKind, p.key))
	}
	cells := rows.cells[first:]
	p.cache.prefetch(p.under.db.schema.rank(t.bucket), cells)
	for _, c := range cells {
		rows.uncached = append(rows.uncached, t.fillCell(c, p.cache, p.under))
	}
	return cells
}

func (p *Preloader) rowsOf(t *untypedTable) *preloadedRows {
	for _, rows := range p.tables {
		if rows.table == t {
			return rows
		}
	}
	rows := &preloadedRows{table: t}
	p.tables = append(p.tables, rows)
	return rows
}

// handOver moves the rows into the writer's cache, once the goroutine has ended.
func (p *Preloader) handOver(b *Batch) {
	for _, rows := range p.tables {
		set := rows.table.cells(b)
		set.known.prefetch(rows.cells)
		for i, c := range rows.cells {
			rows.pool.put(set.adopt(c, rows.uncached[i]))
		}
		clear(rows.uncached)
		rows.cells = rows.cells[:0]
		rows.uncached = rows.uncached[:0]
	}
	p.under = nil
	p.cache = nil
}

// adopt takes a preloaded cell, unless its row is known, and returns an unused cell in exchange, or nil.
func (s *cells) adopt(c *cell, uncached []byte) (unused *cell) {
	known := s.known.findHashed(c.key, c.hash)
	if known == nil {
		s.admit(c, uncached)
		s.noteMiss(c)
		return s.pool.take()
	}
	s.noteHit(known)
	// A Preloader cannot see the decoded rows. Without this, it would search the layers for this row every time.
	if uncached != nil && s.owner.overflows() {
		s.keepEncoded(c.key, uncached)
	}
	return c
}

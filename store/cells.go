package store

import (
	"encoding/binary"
	"slices"
)

// cell is one row as the writer knows it: as the layers hold it, or what the
// commands of this entry have made of it.
type cell struct {
	key  []byte   // encoded
	room [48]byte // holds a usual key, so that who has compared the key has the cell in the processor's cache
	row  any      // points to the cell's own row, which means nothing unless it exists
	cellState
	hash      uint64 // of the key, see cellIndex
	asked     uint64 // the command that has read it last
	encoded   int32  // bytes of the row when it was last read or written
	isPassing bool   // it is forgotten when the entry ends, see admit
}

// cellState is what a command changes in a cell besides its row, and an undo brings back.
type cellState struct {
	exists  bool
	read    bool   // stays known when the entry is written
	written bool   // by this entry
	command uint64 // that saved the row before, so that it saves it once
}

// value points to the row, or is nil if there is none.
func (c *cell) value() any {
	if !c.exists {
		return nil
	}
	return c.row
}

// cells are the rows of one bucket that the writer knows, under their encoded
// keys: those this entry has written, and those it or an entry of
// late has read, so that busy rows are not read and decoded again for each
// command. Rows that are only written, such as the tiles of a tree, take no room
// once they are written. Nobody outside keeps a pointer to a cell.
type cells struct {
	rank     rank
	kind     *rowKind
	incoming any // the row that is being put, so that a put allocates nothing
	owner    *Batch
	known    cellIndex
	overflow *encodedCache // the owner's, once it has had a row of this table
	bytes    int64         // of memory that the known cells take, see weight
	hits     float64       // how often a command has found a row that an earlier one has left, see trimCache
	misses   uint64        // has a bit for each of the last lookups, which is set if the row was not known
	last     [2]*cell      // that were found last; most rows are put soon after they are read, and a posting has two
	changed  []*cell       // written by this entry
	mark     int           // of changed, those before this command
	undo     []saved
	pool     cellPool
	spares   []any    // rows for the undo list
	order    []placed // see sorted
	hours    []int64  // of a partitioned table, those that this entry has put rows into
}

// saved is a cell as it was before the command, or that there was none.
type saved struct {
	cell   *cell
	before cellState
	row    any // a copy of the row, if the cell had one
	absent bool
}

func newCells(b *Batch, r rank, kind *rowKind) *cells {
	return &cells{rank: r, kind: kind, incoming: kind.newRow(), owner: b, known: newCellIndex()}
}

// find returns the cell for key, nil for a row the writer does not know.
func (s *cells) find(key []byte) *cell {
	for _, c := range s.last {
		if c != nil && string(c.key) == string(key) {
			return c
		}
	}
	c := s.known.find(key)
	s.last = [2]*cell{c, s.last[0]}
	return c
}

// cellPool keeps unused cells of one table. Their rows may still point to the texts of their last use.
type cellPool []*cell

// keptCells bounds what a reused batch keeps from a large entry.
const keptCells = 16 << 10

func (p *cellPool) put(c *cell) {
	if c != nil && len(*p) < keptCells {
		*p = append(*p, c)
	}
}

// take returns nil if the pool is empty.
func (p *cellPool) take() *cell {
	last := len(*p) - 1
	if last < 0 {
		return nil
	}
	c := (*p)[last]
	*p = (*p)[:last]
	return c
}

// blank returns a cell for key, with an empty row that does not exist.
func (p *cellPool) blank(kind *rowKind, key []byte) *cell {
	c := p.take()
	if c == nil {
		c = kind.newCell()
		c.key = c.room[:0]
	}
	kind.copy(c.row, kind.zero)
	c.cellState = cellState{}
	c.encoded = 0
	c.key = append(c.key[:0], key...)
	c.hash = cellHash(key)
	return c
}

func (s *cells) blank(key []byte) *cell { return s.pool.blank(s.kind, key) }

// add makes a cell known. No known cell may have its key.
func (s *cells) add(c *cell) *cell {
	if len(s.changed) == 0 && s.bytes > s.owner.db.options.CacheBytes {
		s.evict() // One entry may read any number of rows.
	}
	s.known.add(c)
	s.count(s.weight(c))
	return c
}

// save readies a cell for a change by this command: what it was before is kept.
// It is absent when it was added for this change alone.
func (s *cells) save(b *Batch, c *cell, absent bool) {
	if c.command == b.command {
		return
	}
	if len(s.undo) == 0 {
		b.changed = append(b.changed, s.rank)
		s.mark = len(s.changed)
	}
	kept := saved{cell: c, before: c.cellState, absent: absent}
	if c.exists && !absent {
		kept.row = s.takeSpare()
		s.kind.copy(kept.row, c.row)
	}
	s.undo = append(s.undo, kept)
	c.command = b.command
	if c.written {
		return
	}
	if len(s.changed) == 0 {
		b.touched = append(b.touched, s.rank)
	}
	c.written = true
	s.changed = append(s.changed, c)
}

// replace overwrites the row of a saved cell with a copy of another, or with none.
func (s *cells) replace(c *cell, row any) {
	c.exists = row != nil
	if c.exists {
		s.kind.copy(c.row, row)
	}
}

// keep ends the command and keeps what it has written.
func (s *cells) keep() {
	for i := range s.undo {
		s.addSpare(s.undo[i].row)
	}
	clear(s.undo)
	s.undo = s.undo[:0]
}

// restore ends the command and brings back what was there before it.
func (s *cells) restore() {
	for _, u := range slices.Backward(s.undo) {
		s.replace(u.cell, u.row)
		u.cell.cellState = u.before
		if u.absent {
			s.drop(u.cell)
		}
	}
	clear(s.changed[s.mark:])
	s.changed = s.changed[:s.mark]
	s.keep()
}

// addSpare keeps a row for takeSpare. It may still point to the texts of its last use.
func (s *cells) addSpare(row any) {
	if row != nil && len(s.spares) < keptCells {
		s.spares = append(s.spares, row)
	}
}

// takeSpare returns a row to overwrite.
func (s *cells) takeSpare() any {
	last := len(s.spares) - 1
	if last < 0 {
		return s.kind.newRow()
	}
	row := s.spares[last]
	s.spares[last] = nil
	s.spares = s.spares[:last]
	return row
}

// drop forgets a row, and keeps its cell for another.
func (s *cells) drop(c *cell) {
	s.known.remove(c)
	s.count(-s.weight(c))
	s.last = [2]*cell{}
	c.isPassing = false
	if c.encoded == 0 || c.encoded > maxPooledRow {
		s.kind.copy(c.row, s.kind.zero)
	}
	s.pool.put(c)
}

// maxPooledRow is the encoded size up to which a row may keep its texts in a cellPool. Clearing every row would cost the writer a
// fetch from memory for each.
const maxPooledRow = 256

// reset ends the entry: what it has written is in the layers now.
func (s *cells) reset() {
	for _, c := range s.changed {
		c.written = false
		if !c.read {
			s.drop(c)
		}
	}
	if cap(s.changed) > 4*keptCells {
		s.changed = nil
		s.undo = nil
		s.order = nil
	}
	clear(s.changed)
	s.changed = s.changed[:0]
	clear(s.order)
	s.order = s.order[:0]
	s.hours = s.hours[:0]
	s.keep()
}

// sorted lists the changed cells in the order of their keys. The list is good until the next call.
func (s *cells) sorted() []placed {
	s.order = sortCells(s.order[:0], s.changed)
	return s.order
}

// write moves the changed rows into the generation.
func (s *cells) write(b *Batch, declared *bucket) {
	s.overflow.prefetch(s.rank, s.changed)
	for _, c := range s.sorted() {
		if !c.exists {
			b.remove(s.rank, declared, c.key)
			s.overflow.update(s.rank, c.cell, nil)
			continue
		}
		b.encoded = appendEncoded(b.encoded[:0], c.row)
		s.resize(c.cell, len(b.encoded))
		sealed := b.set(s.rank, declared, c.key, b.encoded)
		s.overflow.update(s.rank, c.cell, sealed)
		if declared.kind == partitionBucket {
			b.db.filters[s.rank].add(int64(binary.BigEndian.Uint64(c.key)), c.key[8:])
		}
	}
}

// overlay is the touched rows as a scan sees them: sealed, sorted, nil where
// deleted.
func (s *cells) overlay(declared *bucket) []item {
	rows := make([]item, 0, len(s.changed))
	for _, c := range s.sorted() {
		it := item{key: string(c.key)}
		if c.exists {
			it.value = declared.appendSealed(nil, c.key, Encode(c.row))
		}
		rows = append(rows, it)
	}
	return rows
}

package store

import (
	"bytes"
	"encoding/binary"
	"slices"
)

// cell is one row as the writer knows it: as the layers hold it, or what the
// commands of this entry have made of it.
type cell struct {
	key     []byte // encoded; the maps of cells share its memory
	row     any    // a pointer to the row, nil if there is none
	read    bool   // stays known when the entry is written
	written bool   // by this entry
	undoes  bool   // the undo list holds this very row, so it is no spare when it is replaced
	command uint64 // that saved the row before, so that it saves it once
}

// cells are the rows of one bucket that the writer knows, under their encoded
// keys: those this entry has written, and those it or an entry of
// late has read, so that busy rows are not read and decoded again for each
// command. Rows that are only written, such as the tiles of a tree, take no room
// once they are written. Nobody outside keeps a pointer to a cell.
//
// A row is never changed in place. A write gives the cell another row, and an undo gives it back
// the former one, so neither needs to know the type of the rows.
type cells struct {
	rank       rank
	young, old map[string]*cell
	changed    []*cell // written by this entry
	mark       int     // of changed, those before this command
	undo       []saved
	pool       []*cell
	spares     []any   // rows that nothing refers to any more
	limit      int     // of young and of old; one entry may go beyond
	order      []*cell // see sorted
	hours      []int64 // of a partitioned table, those that this entry has put rows into
}

// saved is a cell as it was before the command, or that there was none.
type saved struct {
	cell   *cell
	before cell
	absent bool
}

func newCells(b *Batch, r rank) *cells {
	return &cells{rank: r, young: map[string]*cell{}, limit: b.db.options.knownRows}
}

// find returns the cell for key, nil for a row the writer does not know.
func (s *cells) find(key []byte) *cell {
	c := s.young[string(key)]
	if c == nil && len(s.old) > 0 {
		if c = s.old[string(key)]; c != nil {
			s.young[textOf(c.key)] = c
		}
	}
	return c
}

// add makes a cell for a row that is not known.
func (s *cells) add(key []byte, row any) *cell {
	var c *cell
	if last := len(s.pool) - 1; last >= 0 {
		c, s.pool = s.pool[last], s.pool[:last]
	} else {
		c = new(cell)
	}
	c.key = append(c.key[:0], key...)
	c.row = row
	if len(s.changed) == 0 {
		s.age()
	}
	s.young[textOf(c.key)] = c
	return c
}

// age forgets rows that nobody has asked for in a while. No row of the entry may
// be among them.
func (s *cells) age() {
	if len(s.young) >= s.limit {
		s.young, s.old = map[string]*cell{}, s.young
	}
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
	s.undo = append(s.undo, saved{cell: c, before: *c, absent: absent})
	c.command = b.command
	c.undoes = true
	if c.written {
		return
	}
	if len(s.changed) == 0 {
		b.touched = append(b.touched, s.rank)
	}
	c.written = true
	s.changed = append(s.changed, c)
}

// replace gives a saved cell another row, or none.
func (s *cells) replace(c *cell, row any) {
	if !c.undoes {
		s.addSpare(c.row)
	}
	c.row = row
	c.undoes = false
}

// keep ends the command and keeps what it has written.
func (s *cells) keep() {
	for i := range s.undo {
		u := &s.undo[i]
		if !u.cell.undoes {
			s.addSpare(u.before.row)
		}
		u.cell.undoes = false
	}
	s.forgetUndo()
}

// restore ends the command and brings back what was there before it.
func (s *cells) restore() {
	for _, u := range slices.Backward(s.undo) {
		s.replace(u.cell, nil)
		*u.cell = u.before
		if u.absent {
			s.drop(u.cell)
		}
	}
	clear(s.changed[s.mark:])
	s.changed = s.changed[:s.mark]
	s.forgetUndo()
}

func (s *cells) forgetUndo() {
	clear(s.undo)
	s.undo = s.undo[:0]
}

// keptCells bounds what a reused batch keeps from a large entry.
const keptCells = 16 << 10

// keptSpares bounds the spare rows of a table. They may still point to the texts of their last use.
const keptSpares = 2 << 10

func (s *cells) addSpare(row any) {
	if row != nil && len(s.spares) < keptSpares {
		s.spares = append(s.spares, row)
	}
}

// takeSpare returns a row to overwrite, or nil.
func (s *cells) takeSpare() any {
	last := len(s.spares) - 1
	if last < 0 {
		return nil
	}
	row := s.spares[last]
	s.spares[last] = nil
	s.spares = s.spares[:last]
	return row
}

// drop forgets a row. Only a cell that was never in old is dropped, so its key can be used again.
func (s *cells) drop(c *cell) {
	delete(s.young, textOf(c.key))
	s.addSpare(c.row)
	if len(s.pool) < keptCells {
		*c = cell{key: c.key}
		s.pool = append(s.pool, c)
	}
}

// reset ends the entry: what it has written is in the layers now.
func (s *cells) reset() {
	for _, c := range s.changed {
		c.written = false
		c.undoes = false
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
	s.forgetUndo()
	s.age()
}

// sorted lists the changed cells in the order of their keys. The list is good until the next call.
func (s *cells) sorted() []*cell {
	s.order = append(s.order[:0], s.changed...)
	slices.SortFunc(s.order, func(a, b *cell) int { return bytes.Compare(a.key, b.key) })
	return s.order
}

// write moves the changed rows into the generation.
func (s *cells) write(b *Batch, declared *bucket) {
	for _, c := range s.sorted() {
		if c.row == nil {
			b.remove(s.rank, declared, c.key)
			continue
		}
		b.encoded = appendEncoded(b.encoded[:0], c.row)
		b.set(s.rank, declared, c.key, b.encoded)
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
		if c.row != nil {
			it.value = declared.appendSealed(nil, c.key, Encode(c.row))
		}
		rows = append(rows, it)
	}
	return rows
}

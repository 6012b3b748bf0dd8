package runs

import "bytes"

// Cursor visits the rows of several runs as one sorted list. Key is nil at its end. Key and Value
// stay valid until the transaction ends.
type Cursor struct {
	Key, Value []byte

	runs     []runCursor // newest first
	backward bool
}

// seek starts at the first key that is not before start.
func seek(file File, runs []Run, start []byte) *Cursor {
	c := &Cursor{runs: openRuns(file, runs, start)}
	for i := range c.runs {
		c.runs[i].settleForward()
	}
	c.choose()
	return c
}

// seekForMerge starts at the first key. Its values are as the output stores them, and a row is only good until the next.
func seekForMerge(file File, inputs []Run, output *Run) *Cursor {
	c := &Cursor{runs: openRuns(file, inputs, nil)}
	for i := range c.runs {
		c.runs[i].output = output
		c.runs[i].settleForward()
	}
	c.choose()
	return c
}

// seekBefore starts at the last key that is before end, and goes backward.
func seekBefore(file File, runs []Run, end []byte) *Cursor {
	c := &Cursor{runs: openRuns(file, runs, end), backward: true}
	for i := range c.runs {
		c.runs[i].at--
		c.runs[i].settleBackward()
	}
	c.choose()
	return c
}

// openRuns finds in each run the place of the first row that is not before a key.
func openRuns(file File, runs []Run, key []byte) []runCursor {
	cursors := make([]runCursor, len(runs))
	for i := range runs {
		c := &cursors[i]
		c.run = &runs[i]
		c.blocks = c.run.blocksIn(file)
		c.enter(c.blocks.find(key))
		c.at, _ = c.block.search(key)
	}
	return cursors
}

// Next moves to the next key in the cursor's direction.
func (c *Cursor) Next() {
	for i := range c.runs {
		run := &c.runs[i]
		switch {
		case !run.isCurrent:
		case c.backward:
			run.at--
			run.settleBackward()
		default:
			run.at++
			run.settleForward()
		}
	}
	c.choose()
}

// choose takes the nearest key of all runs, with the value of the newest run that has it.
func (c *Cursor) choose() {
	c.Key, c.Value = nil, nil
	newest := 0
	for i := range c.runs {
		run := &c.runs[i]
		run.isCurrent = false
		if run.key == nil {
			continue
		}
		order := c.compare(run.key)
		if order < 0 {
			c.Key, c.Value = run.key, run.value
			newest = i
		}
		run.isCurrent = order <= 0
	}
	for i := range newest {
		c.runs[i].isCurrent = false
	}
}

// compare is negative for a key that comes before the chosen one, or if none is chosen yet.
func (c *Cursor) compare(key []byte) int {
	switch {
	case c.Key == nil:
		return -1
	case c.backward:
		return bytes.Compare(c.Key, key)
	}
	return bytes.Compare(key, c.Key)
}

// runCursor stands at one row of one run. Its key is nil when it has left the run.
type runCursor struct {
	key, value []byte
	isCurrent  bool // it stands at the key of the Cursor

	run    *Run
	output *Run // of the merge that reads, or nil
	blocks series
	block  storedBlock
	at     int
	copied []byte // see enter
	room   []byte // holds the latest rows that were unpacked
}

// enter copies a packed block that has just passed its checksum. The cursor may stay for long, and if the
// disk gave other bytes meanwhile, its rows would get good checksums for them.
func (c *runCursor) enter(p part) {
	if c.run.Packed {
		c.copied = append(c.copied[:0], p.payload...)
		p.payload = c.copied
	}
	c.block = c.run.blockOf(c.blocks.file, p)
}

// maxRoom is the most memory that a cursor takes at once for its next rows.
const maxRoom = 16 << 10

// read takes the row at the cursor's place.
func (c *runCursor) read() {
	if c.output != nil && c.output.Packed && c.run.Packed {
		c.room = c.block.unpack(c.room[:0], c.at)
		c.key, c.value = splitRow(c.room)
		return
	}
	if size := c.block.roomFor(c.at); size > cap(c.room)-len(c.room) {
		c.room = make([]byte, 0, size+min(2*cap(c.room), maxRoom))
	}
	c.key, c.value, c.room = c.block.row(c.at, c.room)
	if c.output != nil {
		c.value = c.output.strip(c.blocks.file, c.key, c.value)
	}
}

// settleForward reads the row at the cursor's place, which may be the first of the next block.
func (c *runCursor) settleForward() {
	for c.at == c.block.count {
		if c.block.isEnd() {
			c.key = nil
			return
		}
		c.enter(c.blocks.after(&c.block.part))
		c.at = 0
	}
	c.read()
}

// settleBackward reads the row at the cursor's place, which may be the last of the block before.
func (c *runCursor) settleBackward() {
	for c.at < 0 {
		if len(c.block.low) == 0 {
			c.key = nil
			return
		}
		c.enter(c.blocks.before(&c.block.part))
		c.at = c.block.count - 1
	}
	c.read()
}

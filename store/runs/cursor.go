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
	for i, r := range runs {
		c := &cursors[i]
		c.blocks = series{file: file, run: r.ID, kind: rowKind}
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

	blocks series
	part   part
	block  block
	at     int
}

func (c *runCursor) enter(p part) {
	c.part = p
	c.block = c.blocks.blockOf(&c.part)
}

// settleForward reads the row at the cursor's place, which may be the first of the next block.
func (c *runCursor) settleForward() {
	for c.at == c.block.count() {
		if c.part.isEnd() {
			c.key = nil
			return
		}
		c.enter(c.blocks.after(&c.part))
		c.at = 0
	}
	c.key, c.value = c.block.row(c.at)
}

// settleBackward reads the row at the cursor's place, which may be the last of the block before.
func (c *runCursor) settleBackward() {
	for c.at < 0 {
		if len(c.part.low) == 0 {
			c.key = nil
			return
		}
		c.enter(c.blocks.before(&c.part))
		c.at = c.block.count() - 1
	}
	c.key, c.value = c.block.row(c.at)
}

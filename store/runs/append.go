package runs

import (
	"iter"
	"slices"
)

// Append stores sorted rows as the newest run of a set, which it creates if need be. It then takes the
// set's merges a step further. Keys are not empty, and stay valid until the transaction ends.
// Without a filter a lookup reads a block of every run, so only tables that are scanned do without.
func (c *Catalog) Append(file WritableFile, name Name, filtered bool, rows iter.Seq2[[]byte, []byte]) {
	run := c.newRun(filtered)
	out := newAppender(file, &run, nil)
	for key, value := range rows {
		out.add(key, value)
	}
	if run.Rows == 0 {
		return
	}
	out.close()
	if c.Find(name) == nil {
		c.Sets = append(c.Sets, Set{Name: name})
	}
	set := c.Find(name)
	set.Runs = slices.Insert(set.Runs, 0, run)
	c.beginMerges(file, set, filtered)
	set.advanceMerges(file, run.Bytes)
}

// appender adds rows to the end of a run.
type appender struct {
	run     *Run
	blocks  writableSeries
	filters writableSeries
	last    []byte // the key that was added last

	block    block
	blockLow []byte

	hashes    []uint64
	filter    []byte
	filterLow []byte
}

// newAppender goes on behind the last key of a run, which is empty for a run without rows.
func newAppender(file WritableFile, run *Run, last []byte) *appender {
	return &appender{
		run:       run,
		blocks:    seriesIn(file, run.ID, rowKind),
		filters:   seriesIn(file, run.ID, filterKind),
		last:      last,
		blockLow:  last,
		filterLow: last,
	}
}

func (a *appender) add(key, value []byte) {
	if a.block.payloadSizeWith(key, value)+len(a.blockLow)+len(key)+partOverhead > blockSize {
		a.putBlock()
	}
	a.block.add(key, value)
	a.last = key
	a.run.Rows++
	a.run.Bytes += int64(len(key) + len(value))
	if !a.run.Filtered {
		return
	}
	a.hashes = append(a.hashes, hashOf(key))
	if len(a.hashes) == filterKeys {
		a.putFilter()
	}
}

func (a *appender) putBlock() {
	if a.block.count() == 0 {
		return
	}
	a.blocks.put(part{low: a.blockLow, high: a.last, payload: a.block.payload()})
	a.blockLow = a.last
}

func (a *appender) putFilter() {
	if len(a.hashes) == 0 {
		return
	}
	seed := uint32((a.run.ID<<32 ^ uint64(a.run.Rows)) * goldenRatio >> 32) // A line that lands in another filter then fails its checksum.
	a.filter = appendFilter(a.filter[:0], seed, a.hashes)
	a.filters.put(part{low: a.filterLow, high: a.last, payload: a.filter})
	a.hashes = a.hashes[:0]
	a.filterLow = a.last
}

// close stores what is left, and ends both series behind it.
func (a *appender) close() {
	a.putBlock()
	a.blocks.put(part{low: a.last})
	if a.run.Filtered {
		a.putFilter()
		a.filters.put(part{low: a.last})
	}
}

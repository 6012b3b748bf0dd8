package runs

import (
	"bytes"
	"hash/crc32"
	"iter"
	"slices"

	"coffer/store/rowpack"
)

// Append stores sorted rows as the newest run of a set, which it creates if need be. It then takes the
// set's merges a step further. Keys are not empty.
func (c *Catalog) Append(file WritableFile, name Name, form Form, rows iter.Seq2[[]byte, []byte]) {
	run := c.newRun(form)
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
	c.beginMerges(file, set, form)
	set.advanceMerges(file, run.Bytes)
}

// appender adds rows to the end of a run.
type appender struct {
	run     *Run
	blocks  writableSeries
	filters writableSeries
	last    []byte // a copy of the key that was added last, which the next one overwrites

	block    block
	blockLow []byte

	pending    pendingRows // in place of block, for a packed run
	packAt     int         // how many bytes of pending rows are expected to fill a block
	longestKey int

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
		last:      bytes.Clone(last),
		packAt:    2 * blockSize,
		blockLow:  last,
		filterLow: last,
	}
}

func (a *appender) add(key, value []byte) { a.addStripped(key, a.run.strip(a.blocks.file, key, value)) }

// addStripped copies a row whose value is as the run stores it.
func (a *appender) addStripped(key, value []byte) {
	if a.run.Packed {
		a.addPending(key, value)
		a.run.Bytes += crc32.Size
	} else {
		a.addPlain(key, value)
	}
	a.last = append(a.last[:0], key...)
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

func (a *appender) addPlain(key, value []byte) {
	if a.block.payloadSizeWith(key, value)+len(a.blockLow)+len(key)+partOverhead > blockSize {
		a.putBlock()
	}
	a.block.add(key, value)
}

// addPending gathers a few more rows than the last block took, since only packing tells how many fit.
func (a *appender) addPending(key, value []byte) {
	a.pending.add(key, value)
	a.longestKey = max(a.longestKey, len(key))
	for len(a.pending.memory) >= a.packAt || len(a.pending.ends) > rowpack.MaxRows {
		payload, count := a.pack()
		taken := max(a.pending.ends[count-1], blockSize)
		if count == len(a.pending.ends) {
			a.packAt = taken + taken/2
			return
		}
		a.packAt = taken + taken/8
		a.putPacked(payload, count)
	}
}

func (a *appender) pack() (payload []byte, count int) {
	return a.pending.pack(blockSize - partOverhead - len(a.blockLow) - a.longestKey)
}

func (a *appender) putPacked(payload []byte, count int) {
	high := a.pending.drop(count)
	a.blocks.put(part{low: a.blockLow, high: high, payload: payload})
	a.blockLow = high
}

func (a *appender) putBlock() {
	if a.block.count() == 0 {
		return
	}
	a.blocks.put(part{low: a.blockLow, high: a.last, payload: a.block.payload()})
	a.blockLow = bytes.Clone(a.last)
}

func (a *appender) putFilter() {
	if len(a.hashes) == 0 {
		return
	}
	seed := uint32((a.run.ID<<32 ^ uint64(a.run.Rows)) * goldenRatio >> 32) // A line that lands in another filter then fails its checksum.
	a.filter = appendFilter(a.filter[:0], seed, a.hashes)
	a.filters.put(part{low: a.filterLow, high: a.last, payload: a.filter})
	a.hashes = a.hashes[:0]
	a.filterLow = bytes.Clone(a.last)
}

// close stores what is left, and ends both series behind it.
func (a *appender) close() {
	for len(a.pending.ends) > 0 {
		a.putPacked(a.pack())
	}
	a.putBlock()
	a.blocks.put(part{low: a.last})
	if a.run.Filtered {
		a.putFilter()
		a.filters.put(part{low: a.last})
	}
}

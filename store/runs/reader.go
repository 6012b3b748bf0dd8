package runs

import (
	"runtime"
	"sync/atomic"
)

// Reader reads one set in one read transaction. Any number of goroutines may use it.
type Reader struct {
	file    File
	set     *Set
	filters []runFilters // by place in the set
}

// NewReader returns a reader of a set, which must not change any more.
func NewReader(file File, set *Set) *Reader {
	return &Reader{file: file, set: set, filters: make([]runFilters, len(set.Runs))}
}

// Set returns what the reader reads.
func (r *Reader) Set() *Set { return r.set }

// usualRuns is how many filter lines a lookup keeps on its stack. A set may have more runs.
const usualRuns = 32

// Get returns the newest value of a key.
func (r *Reader) Get(key []byte) (value []byte, found bool) {
	hash := hashOf(key)
	lines := r.appendFilterLines(make([]filterLine, 0, usualRuns), key, hash)
	for i := range r.set.Runs {
		run := &r.set.Runs[i]
		filters := series{file: r.file, run: run.ID, kind: filterKind}
		if run.Filtered && !filters.passes(lines[i], hash) {
			continue
		}
		b := run.blockOf(r.file, run.blocksIn(r.file).find(key))
		if at, found := b.search(key); found {
			_, value, _ = b.row(at, make([]byte, 0, b.roomFor(at)))
			return value, true
		}
	}
	return nil, false
}

// appendFilterLines appends the line that decides about a key for each run. It then touches all of
// them in a tight loop, so that the processor fetches them from memory side by side, not one by one.
func (r *Reader) appendFilterLines(lines []filterLine, key []byte, hash uint64) []filterLine {
	for i := range r.set.Runs {
		var line filterLine
		if run := &r.set.Runs[i]; run.Filtered {
			line = r.filters[i].find(r.file, run, key).lineFor(hash)
		}
		lines = append(lines, line)
	}
	var touched byte
	for _, line := range lines {
		if len(line.bytes) == lineSize {
			touched += line.bytes[0] + line.bytes[lineSize-1]
		}
	}
	runtime.KeepAlive(touched)
	return lines
}

// Seek returns a cursor at the first key that is not before start.
func (r *Reader) Seek(start []byte) *Cursor { return seek(r.file, r.set.Runs, start) }

// SeekBefore returns a cursor at the last key that is before end, which goes backward.
func (r *Reader) SeekBefore(end []byte) *Cursor { return seekBefore(r.file, r.set.Runs, end) }

// runFilters finds the filters of one run. At first it searches the file for each key. Once that has
// cost as much as reading where all filters are, it does that, and keeps the index for the transaction.
type runFilters struct {
	searches atomic.Int64
	index    atomic.Pointer[filterIndex]
}

// find returns the filter that covers a key.
func (f *runFilters) find(file File, run *Run, key []byte) filter {
	if index := f.index.Load(); index != nil {
		return index.find(key)
	}
	filters := series{file: file, run: run.ID, kind: filterKind}
	if f.searches.Add(1) == 2+run.Rows/filterKeys {
		f.index.Store(readFilterIndex(filters))
	}
	p := filters.find(key)
	return filters.filterOf(&p)
}

package runs

import (
	"bytes"
	"sort"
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

// Get returns the newest value of a key.
func (r *Reader) Get(key []byte) (value []byte, found bool) {
	hash := hashOf(key)
	for i := range r.set.Runs {
		run := &r.set.Runs[i]
		if run.Filtered && !r.filters[i].pass(r.file, run, key, hash) {
			continue
		}
		blocks := series{file: r.file, run: run.ID, kind: rowKind}
		p := blocks.find(key)
		b := blocks.blockOf(&p)
		if at, found := b.search(key); found {
			_, value = b.row(at)
			return value, true
		}
	}
	return nil, false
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

func (f *runFilters) pass(file File, run *Run, key []byte, hash uint64) bool {
	filters := series{file: file, run: run.ID, kind: filterKind}
	if index := f.index.Load(); index != nil {
		return filters.passes(index.find(key), hash)
	}
	if f.searches.Add(1) == 2+run.Rows/filterKeys {
		f.index.Store(readFilterIndex(filters))
	}
	return filters.passes(filters.find(key).payload, hash)
}

// filterIndex has the last key of each filter of a run, side by side in memory. The filters stay in the file.
type filterIndex struct {
	keys     []byte
	starts   []int // of each key, and the end of the last
	payloads [][]byte
}

func readFilterIndex(filters series) *filterIndex {
	index := &filterIndex{starts: []int{0}}
	for p := filters.find(nil); !p.isEnd(); p = filters.after(&p) {
		index.keys = append(index.keys, p.high...)
		index.starts = append(index.starts, len(index.keys))
		index.payloads = append(index.payloads, p.payload)
	}
	return index
}

// find returns the filter that covers a key, which is empty behind the last key of the run.
func (x *filterIndex) find(key []byte) []byte {
	at := sort.Search(len(x.payloads), func(i int) bool {
		return bytes.Compare(x.keys[x.starts[i]:x.starts[i+1]], key) >= 0
	})
	if at == len(x.payloads) {
		return nil
	}
	return x.payloads[at]
}

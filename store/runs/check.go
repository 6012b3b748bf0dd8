package runs

import (
	"bytes"
	"encoding/binary"
	"slices"
)

// Check reads every run whole, and reports the first damage to the file. Afterwards each run is known to
// be sorted, to have the rows that the catalog counts, and to have each of its keys in its filter.
func (c *Catalog) Check(file File) {
	known := slices.Clone(c.Expired)
	for _, s := range c.Sets {
		for _, r := range s.Runs {
			r.check(file)
			known = append(known, r.ID)
		}
	}
	checkNoStrays(file, known)
}

func (r *Run) check(file File) {
	filters := series{file: file, run: r.ID, kind: filterKind}
	var index *filterIndex
	if r.Filtered {
		index = readFilterIndex(filters)
	}
	var rows, size int64
	var last []byte
	for c := seek(file, []Run{*r}, nil); c.Key != nil; c.Next() {
		in := &c.runs[0]
		endsBlock := in.at == in.block.count-1
		if bytes.Compare(last, c.Key) >= 0 || endsBlock != bytes.Equal(c.Key, in.block.high) {
			file.Damaged(in.blocks.keyOf(&in.block.part), errOrder)
		}
		hash := hashOf(c.Key)
		if r.Filtered && !filters.passes(index.find(c.Key).lineFor(hash), hash) {
			file.Damaged(filters.storedKey(keyMark, c.Key), errUnfiltered)
		}
		last = c.Key
		rows++
		size += int64(len(c.Key) + len(c.Value))
	}
	if rows != r.Rows || size != r.Bytes {
		file.Damaged(binary.BigEndian.AppendUint64(nil, r.ID), errCount)
	}
}

// checkNoStrays visits the first part of each run in the file.
func checkNoStrays(file File, known []uint64) {
	key, _ := file.Peek(nil)
	for key != nil {
		if len(key) < idSize || !slices.Contains(known, binary.BigEndian.Uint64(key)) {
			file.Damaged(key, errStray)
		}
		next := binary.BigEndian.Uint64(key) + 1
		key, _ = file.Peek(binary.BigEndian.AppendUint64(nil, next))
	}
}

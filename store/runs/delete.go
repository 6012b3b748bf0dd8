package runs

import (
	"bytes"
	"encoding/binary"
	"math"
)

// Delete removes a key from every run of a set. Only the bits that it has set in a filter stay, until the next merge.
func (s *Set) Delete(file WritableFile, key []byte) {
	hash := hashOf(key)
	for i := range s.Runs {
		s.Runs[i].delete(file, key, hash)
	}
}

func (r *Run) delete(file WritableFile, key []byte, hash uint64) {
	filters := seriesIn(file, r.ID, filterKind)
	var covering part
	if r.Filtered {
		covering = filters.find(key)
		if !filters.passes(filters.filterOf(&covering).lineFor(hash), hash) {
			return
		}
	}
	blocks := seriesIn(file, r.ID, rowKind)
	b := r.blockOf(file, blocks.find(key))
	at, found := b.search(key)
	if !found {
		return
	}
	_, value, _ := b.row(at, nil)
	r.Rows--
	r.Bytes -= int64(len(key) + len(value))
	p := b.putWithout(blocks, at, at+1)
	before := b.low
	if at > 0 {
		before, _, _ = b.row(at-1, nil)
	}
	if bytes.Equal(key, p.high) {
		blocks.lowerHigh(p, before)
	}
	if bytes.Equal(key, covering.high) {
		filters.lowerHigh(covering, before)
	}
}

// Sweep deletes up to so many parts of expired runs.
func (c *Catalog) Sweep(file WritableFile, parts int) {
	for len(c.Expired) > 0 && parts > 0 {
		parts -= deleteParts(file, c.Expired[0], parts)
		if parts > 0 {
			c.Expired = c.Expired[1:]
		}
	}
}

const allParts = math.MaxInt

// deleteParts deletes up to so many parts of a run, and returns their number.
func deleteParts(file WritableFile, run uint64, limit int) (deleted int) {
	prefix := binary.BigEndian.AppendUint64(nil, run)
	key := prefix
	for ; deleted < limit; deleted++ {
		key, _ = file.Peek(key)
		if !bytes.HasPrefix(key, prefix) {
			break
		}
		file.Delete(key)
	}
	return deleted
}

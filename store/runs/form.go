package runs

import (
	"encoding/binary"
	"hash/crc32"
)

// Form says how the new runs of a set are written. Its older runs keep their form until they are merged.
type Form struct {
	// Filtered gives a run filters. Without them a lookup reads a block of every run, so only tables that are scanned do without.
	Filtered bool
	// Packed gives a run packed blocks. Each value must then end with the CRC-32C of the key and the rest of the
	// value, begun from Seed. The run verifies it and leaves it out, and a read computes it anew.
	Packed bool
	Seed   uint32
}

// forMerge returns the form of the output of a merge. Rows that were packed stay so.
func (f Form) forMerge(inputs []Run) Form {
	for _, r := range inputs {
		if r.Packed {
			f.Packed = true
			f.Seed = r.Seed
		}
	}
	return f
}

// strip returns a value as the run stores it.
func (r *Run) strip(file File, key, value []byte) []byte {
	if !r.Packed {
		return value
	}
	end := len(value) - crc32.Size
	sum := crc32.Update(r.Seed, castagnoli, key)
	if end < 0 || binary.BigEndian.Uint32(value[end:]) != crc32.Update(sum, castagnoli, value[:end]) {
		file.Damaged(key, errRowChecksum)
	}
	return value[:end]
}

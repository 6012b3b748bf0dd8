package store

import "coffer/store/runs"

// packedVersion is the first version whose files may hold packed runs, packed bundles and compressed blocks.
const packedVersion = 5

// packedMark begins a packed bundle and a compressed block. No older form begins so: the first row of a
// block ends behind its header, and S2 begins with the length of what it has compressed.
const packedMark = "\x00\x00"

// journalForm says how the new rows of a journal are stored.
type journalForm uint8

const (
	plainBlocks       journalForm = iota
	compressedBlocks              // in sections
	compressedBundles             // whole
	packedBundles                 // or compressed ones, where that is much smaller
)

func (b *bucket) journalForm(version uint32) journalForm {
	switch {
	case b.chained && version >= packedVersion:
		return compressedBlocks
	case b.chained || version < bundleVersion:
		return plainBlocks
	case version >= packedVersion:
		return packedBundles
	}
	return compressedBundles
}

// unitRows is the most rows under one key.
func (f journalForm) unitRows() int {
	if f == compressedBundles || f == packedBundles {
		return bundleRows
	}
	return blockRows
}

// bundleOf returns what the file holds of a bundle's rows, nil if they are too large.
func (f journalForm) bundleOf(rows *[bundleRows][]byte) []byte {
	if f == packedBundles {
		return packBundle(rows)
	}
	return compress(rows)
}

// blockOf is bundleOf for a block.
func (f journalForm) blockOf(rows *[blockRows][]byte) []byte {
	if f == compressedBlocks {
		return compressBlock(rows)
	}
	return pack(rows)
}

// runForm says how a Builder stores the run of a table, or of its partition of an hour.
func (b *bucket) runForm(hour []byte, version uint32) runs.Form {
	form := runs.Form{Filtered: b.scattered != ByScan}
	if version >= packedVersion {
		form.Packed = true
		form.Seed = b.checksum(hour, nil)
	}
	return form
}

// flushedRunForm is runForm for a flush.
func (b *bucket) flushedRunForm(hour []byte, version uint32) runs.Form {
	if b.scattered == ByKey {
		return runs.Form{Filtered: true}
	}
	return b.runForm(hour, version)
}

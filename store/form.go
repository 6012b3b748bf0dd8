package store

import "coffer/store/runs"

// packedVersion is the first version whose files may hold packed runs, packed bundles and compressed blocks.
const packedVersion = 5

// packedMark is the prefix of a packed bundle and of a compressed block. No older format can begin with two zero bytes: a
// plain block begins with the end offset of its first row, which lies after the header, and S2 data begins with the
// uncompressed length.
const packedMark = "\x00\x00"

// journalForm says how the new rows of a journal are stored.
type journalForm uint8

const (
	plainBlocks       journalForm = iota
	compressedBlocks              // each block is compressed in sections
	compressedBundles             // each bundle is compressed as a whole
	packedBundles                 // each bundle is packed, or compressed if that is much smaller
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

// unitRows returns the maximum number of rows that this form stores under one key.
func (f journalForm) unitRows() int {
	if f == compressedBundles || f == packedBundles {
		return bundleRows
	}
	return blockRows
}

// bundleOf returns the stored form of a bundle's rows, or nil if they are too large.
func (f journalForm) bundleOf(rows *[bundleRows][]byte) []byte {
	if f == packedBundles {
		return packBundle(rows)
	}
	return compress(rows)
}

// blockOf returns the stored form of a block's rows, or nil if they are too large.
func (f journalForm) blockOf(rows *[blockRows][]byte) []byte {
	if f == compressedBlocks {
		return compressBlock(rows)
	}
	return pack(rows)
}

// runForm returns the form in which a Builder writes the run of a table, or of the table's partition for the given hour.
func (b *bucket) runForm(hour []byte, version uint32) runs.Form {
	form := runs.Form{Filtered: b.scattered != ByScan}
	if version >= packedVersion {
		form.Packed = true
		form.Seed = b.checksum(hour, nil)
	}
	return form
}

// flushedRunForm returns the form in which a flush writes a run. Unlike a Builder, a flush does not pack the rows of a ByKey
// table, because they are read and rewritten too often for packing to pay off.
func (b *bucket) flushedRunForm(hour []byte, version uint32) runs.Form {
	if b.scattered == ByKey {
		return runs.Form{Filtered: true}
	}
	return b.runForm(hour, version)
}

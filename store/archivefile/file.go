// Package archivefile writes and reads the files of an archive. A file holds consecutive rows of
// one journal and never changes.
//
//	"coffer archive 1\n" | block ... | index | u32 length of the index
//
// A block is one Zstandard frame of up to 64 rows, each a uvarint length and its bytes. The index
// is the journal's name behind a u8 length, the u64 number of the first row, the u64 count of rows,
// and for each block its u32 length and SHA-256. Integers are big-endian. Whoever knows the SHA-256
// of the index can verify any row by reading one block.
package archivefile

import (
	"crypto/sha256"
	"errors"
)

const (
	magic      = "coffer archive 1\n"
	placeBytes = 4 + sha256.Size // of a block in the index

	// BlockRows is how many rows are compressed together.
	BlockRows = 64
	// MaxRows is the most rows of a file, which bounds its index to 576 KiB.
	MaxRows = 1 << 20

	maxIndex = 1 + 255 + 16 + MaxRows/BlockRows*placeBytes
	maxBlock = 256 << 20 // before or after compression
)

// ErrDamaged is wrapped by every error about bytes that are not those which were written.
var ErrDamaged = errors.New("the file is damaged")

// Sums identify a file.
type Sums struct {
	Bytes int64
	File  [sha256.Size]byte // as sha256sum prints it
	Index [sha256.Size]byte
}

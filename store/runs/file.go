package runs

import "errors"

// File is the sorted keys under which runs are stored, as one transaction sees them.
// What it returns stays valid until the transaction ends.
type File interface {
	// Seek returns the first stored key that is not before key, or nil. The value has passed its checksum.
	Seek(key []byte) (found, value []byte)
	// Peek is Seek without reading the whole value for its checksum.
	Peek(key []byte) (found, value []byte)
	// Damaged reports that what is stored at a key cannot be what was written. It does not return.
	Damaged(key []byte, err error)
}

// WritableFile is a File that reads its own writes.
type WritableFile interface {
	File
	// Put keeps the value, which has room for ChecksumSize more bytes.
	Put(key, value []byte)
	Delete(key []byte)
}

// ChecksumSize is how many bytes a File may append to a value.
const ChecksumSize = 4

// The ways in which runs can be damaged.
var (
	errMissingPart = errors.New("a block of rows or of their search index is missing")
	errHeader      = errors.New("the header of a block is damaged")
	errBlock       = errors.New("a block of rows is malformed")
	errRowChecksum = errors.New("a row does not match its checksum")
	errFilter      = errors.New("the search index of a group of rows is damaged")
	errUnfiltered  = errors.New("the search index of a group of rows lacks one of their keys")
	errOrder       = errors.New("the rows are out of order")
	errCount       = errors.New("a group of rows differs from what the file's catalog records for it")
	errStray       = errors.New("a block is not listed in the file's catalog")
)

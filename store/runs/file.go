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
	errMissingPart = errors.New("a part of a run is missing")
	errHeader      = errors.New("the header of a part of a run is damaged")
	errBlock       = errors.New("a block of a run is malformed")
	errRowChecksum = errors.New("a row for a run fails its checksum")
	errFilter      = errors.New("the filter of a run is damaged")
	errUnfiltered  = errors.New("the filter of a run lacks one of its keys")
	errOrder       = errors.New("the keys of a run are out of order")
	errCount       = errors.New("a run has other rows than the catalog says")
	errStray       = errors.New("a part belongs to no run of the catalog")
)

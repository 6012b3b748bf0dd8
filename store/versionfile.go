package store

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"

	"go.etcd.io/bbolt"
)

// versionedFormat is the format of a file whose state is past the first version. It has a
// writer row, and buckets that have appeared with their version.
const versionedFormat = 2

var (
	// writerKey holds the version of the state as u32, then the name of the release that wrote
	// the file last. Its form never changes, so that every program can tell what it refuses.
	writerKey = []byte("writer")
	// bucketKey is followed by the name of a bucket that has appeared with a later version. The
	// row tells a bucket that was lost from one that was never there.
	bucketKey = []byte("bucket/")
)

var errUnknownBucket = errors.New("unknown bucket")

// TooNewError refuses a sound file that only a newer program can read.
type TooNewError struct {
	Release string // that wrote it; empty if the file does not say
	Version uint32 // of its state
	Format  uint32 // of the file
	Newest  uint32 // version that this program can run
}

func (e *TooNewError) Error() string {
	release := "a later release"
	if e.Release != "" {
		release = fmt.Sprintf("release %q", e.Release)
	}
	return fmt.Sprintf("the data is too new for this program: %s wrote it with state-machine version %d in file format %d, "+
		"and this program knows up to version %d and format %d. Use that release or a later one",
		release, e.Version, e.Format, e.Newest, versionedFormat)
}

// checkVersion returns a TooNewError for a file of a later format or version. It leaves meta
// rows that are missing or malformed to checkMeta.
func checkVersion(tx *bbolt.Tx, schema *Schema) error {
	found := TooNewError{Newest: schema.newest}
	if format, err := readMeta(tx, formatKey); err == nil && len(format) == 4 {
		found.Format = binary.BigEndian.Uint32(format)
	}
	found.Version, found.Release = readWriter(tx)
	if found.Format > versionedFormat || schema.newest > 0 && found.Version > schema.newest {
		return &found
	}
	return nil
}

// putVersion makes a file one of a version, in the transaction that writes a state of that
// version. At the first version it writes nothing, so the way back stays open.
func putVersion(tx *bbolt.Tx, o Options, version uint32) error {
	if version <= FirstVersion {
		return nil
	}
	for _, declared := range o.Schema.ranked {
		if declared.since > FirstVersion && declared.since <= version {
			if err := putBucket(tx, declared); err != nil {
				return err
			}
		}
	}
	meta := tx.Bucket([]byte(metaBucket))
	if err := putMeta(meta, formatKey, binary.BigEndian.AppendUint32(nil, versionedFormat)); err != nil {
		return err
	}
	_, before := readWriter(tx)
	return putMeta(meta, writerKey, append(binary.BigEndian.AppendUint32(nil, version), cmp.Or(o.Program, before)...))
}

// readWriter returns what the writer row says, and nothing for a file without one.
func readWriter(tx *bbolt.Tx) (version uint32, release string) {
	writer, err := readMeta(tx, writerKey)
	if err != nil || len(writer) < 4 {
		return 0, ""
	}
	return binary.BigEndian.Uint32(writer), string(writer[4:])
}

// Program is the release that wrote the state. A state of the first version names none.
func (e *Export) Program() string {
	_, release := readWriter(e.view.base.tx)
	return release
}

// putBucket creates a bucket of a later version unless it is there.
func putBucket(tx *bbolt.Tx, declared *bucket) error {
	if tx.Bucket([]byte(declared.name)) != nil {
		return nil
	}
	if _, err := tx.CreateBucket([]byte(declared.name)); err != nil {
		return fmt.Errorf("create bucket %s: %w", declared.name, err)
	}
	return putMeta(tx.Bucket([]byte(metaBucket)), appearedKey(declared), nil)
}

// checkAbsent accepts that a file lacks a bucket only if the bucket has not appeared yet.
func checkAbsent(tx *bbolt.Tx, declared *bucket) error {
	if declared.since <= FirstVersion || tx.Bucket([]byte(metaBucket)).Get(appearedKey(declared)) != nil {
		return fmt.Errorf("bucket %s is missing", declared.name)
	}
	return nil
}

func appearedKey(declared *bucket) []byte {
	return append(append([]byte(nil), bucketKey...), declared.name...)
}

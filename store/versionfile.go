package store

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"

	"go.etcd.io/bbolt"
)

// versionedFormat is the file format once the state is past FirstVersion. Such a file has the meta row writerKey, and the
// buckets that later versions have added.
const versionedFormat = 2

var (
	// writerKey is the key of the meta row that holds the state's version as u32, followed by the name of the release that
	// last wrote the file. This layout never changes, so that any release can name the version and writer of a file it
	// cannot open.
	writerKey = []byte("writer")
	// bucketKey, followed by a bucket's name, is the key of a meta row which records that a later version has added that
	// bucket. The row distinguishes a bucket that was lost from one that was never created.
	bucketKey = []byte("bucket/")
)

var errUnknownBucket = errors.New("unknown bucket")

// TooNewError is returned for an intact file that only a newer release can read.
type TooNewError struct {
	Release string // the release that wrote the file; empty if the file does not say
	Version uint32 // of its state
	Format  uint32 // of the file
	Newest  uint32 // the newest version that this program can run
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

// putVersion records version in the file and creates the buckets that exist in it. It runs in the transaction that writes a
// state of that version. For FirstVersion it writes nothing, so that the previous release can still open the file.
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

// readWriter returns the version and release from the meta row writerKey, or zero values if the file has no valid row.
func readWriter(tx *bbolt.Tx) (version uint32, release string) {
	writer, err := readMeta(tx, writerKey)
	if err != nil || len(writer) < 4 {
		return 0, ""
	}
	return binary.BigEndian.Uint32(writer), string(writer[4:])
}

// Program returns the release that wrote the state. It is empty for a state of FirstVersion, which records no release.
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

// checkAbsent is called for a bucket that the file lacks. It returns an error unless the bucket belongs to a later version
// and has never been created in this file.
func checkAbsent(tx *bbolt.Tx, declared *bucket) error {
	if declared.since <= FirstVersion || tx.Bucket([]byte(metaBucket)).Get(appearedKey(declared)) != nil {
		return fmt.Errorf("bucket %s is missing", declared.name)
	}
	return nil
}

func appearedKey(declared *bucket) []byte {
	return append(append([]byte(nil), bucketKey...), declared.name...)
}

package store

import (
	"bufio"
	"crypto/sha256"
	"encoding/binary"
	"slices"
)

// NameOf returns the permanent name of a table or journal.
func NameOf(s Shape) string { return s.shape().buckets()[0].name }

// IsJournal reports whether a shape is a journal.
func IsJournal(s Shape) bool { return s.shape().buckets()[0].kind == journalBucket }

// Shapes lists all tables and journals, with those of the store itself.
func (v *View) Shapes() []Shape { return slices.Clone(v.db.schema.shapes) }

// HashRows returns the SHA-256 of the rows of a Table in the order of their keys, each behind its length in four bytes.
// It does not depend on how the file holds them. A row determines its key, which Check compares.
func (v *View) HashRows(table Shape) [sha256.Size]byte {
	declared := table.shape().(*untypedTable).bucket
	hash := sha256.New()
	buffered := bufio.NewWriter(hash)
	for key, sealed := range v.scan(declared, nil, nil, nil) {
		value := declared.mustOpen(key, sealed)
		length := binary.BigEndian.AppendUint32(buffered.AvailableBuffer(), uint32(len(value)))
		_, _ = buffered.Write(length) // A hash takes every write.
		_, _ = buffered.Write(value)
	}
	_ = buffered.Flush()
	return [sha256.Size]byte(hash.Sum(nil))
}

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

// HashRows returns the SHA-256 of a Table's rows in key order, each prefixed with its four-byte length. The hash does not
// depend on how the file stores the rows. Keys are left out because each row determines its key, which Check verifies.
func (v *View) HashRows(table Shape) [sha256.Size]byte {
	declared := table.shape().(*untypedTable).bucket
	hash := sha256.New()
	buffered := bufio.NewWriter(hash)
	for key, sealed := range v.scan(declared, nil, nil, nil) {
		value := declared.mustOpen(key, sealed)
		length := binary.BigEndian.AppendUint32(buffered.AvailableBuffer(), uint32(len(value)))
		_, _ = buffered.Write(length) // Writing to a hash never fails.
		_, _ = buffered.Write(value)
	}
	_ = buffered.Flush()
	return [sha256.Size]byte(hash.Sum(nil))
}

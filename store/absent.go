package store

import (
	"bytes"
	"errors"
)

var errMisplacedSearch = errors.New("the search for a key has ended between rows that do not enclose it")

// provesAbsence reports whether a miss in the tree must be proven. In a table that is looked up by key, such as
// that of references, a row that damage has hidden would let a payment count twice. Until the file is
// known to be sound, cover verifies the whole leaf instead.
func (f fileRows) provesAbsence() bool {
	return f.bucket.scattered == ByKey && f.base.file.sound.Load()
}

// getOrProveAbsent reads one row of the tree. A damaged key that misleads the search lies next to the place
// where the search ends, so a key counts as absent only between two rows that pass their checksums.
func (f fileRows) getOrProveAbsent(key []byte) (sealed []byte, found bool) {
	cursor := f.rows.Cursor()
	next, sealed := cursor.Seek(key)
	if next != nil && bytes.Equal(next, key) {
		return sealed, true
	}
	var before []byte
	if next == nil {
		before, sealed = cursor.Last()
	} else {
		f.verifyNeighbour(next, sealed, bytes.Compare(key, next) < 0)
		before, sealed = cursor.Prev()
	}
	if before != nil {
		f.verifyNeighbour(before, sealed, bytes.Compare(before, key) < 0)
	}
	return nil, false
}

func (f fileRows) verifyNeighbour(key, sealed []byte, isInOrder bool) {
	err := f.bucket.verify(f.hour, key, sealed)
	if err == nil && !isInOrder {
		err = errMisplacedSearch
	}
	if err != nil {
		Corrupt(f.bucket.name, key, err)
	}
}

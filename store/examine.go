package store

import (
	"errors"
	"fmt"
	"io"
)

// examine verifies a small file whole, of a large one the pages that all reads
// begin with. It tells whether all of the file was verified.
func examine(o Options) (sound bool, err error) {
	file, err := openReadable(o)
	if err != nil {
		return false, err
	}
	defer func() { err = errors.Join(err, file.bolt.Close()) }()
	tx, err := file.bolt.Begin(false)
	if err != nil {
		return false, fmt.Errorf("open %s: %w", o.Path, err)
	}
	defer func() { err = errors.Join(err, tx.Rollback()) }()
	defer onCorruption(func(damage Corruption) { err = fmt.Errorf("open %s: %w", o.Path, damage) })
	p, err := openPages(file, tx)
	if err != nil {
		return false, fmt.Errorf("open %s: %w", o.Path, err)
	}
	if tx.Size() > o.verifyLimit {
		return false, nil
	}
	readAhead(file.bytes, tx.Size())
	p.verifyAll(o.Schema, panicOn)
	return true, nil
}

// readAhead reads the file once in order, so that what follows in the order of
// keys finds it in the cache of the system.
func readAhead(file io.ReaderAt, size int64) {
	// A failure shows again where the page is needed.
	_, _ = io.CopyBuffer(struct{ io.Writer }{io.Discard}, struct{ io.Reader }{io.NewSectionReader(file, 0, size)}, make([]byte, 1<<20))
}

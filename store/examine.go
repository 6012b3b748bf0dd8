package store

import (
	"errors"
	"fmt"
	"io"
)

// examine verifies a small file whole, of a large one the pages that all reads
// begin with. It returns what it has found out.
func examine(o Options) (checks *fileChecks, err error) {
	file, err := openReadable(o)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, file.bolt.Close()) }()
	b, err := openBase(file, o.Schema, nil)
	if err != nil {
		return nil, fmt.Errorf("open %s: %w", o.Path, err)
	}
	defer func() { err = errors.Join(err, b.tx.Rollback()) }()
	if b.tx.Size() > o.verifyLimit {
		return file.fileChecks, nil
	}
	readAhead(file.bytes, b.tx.Size())
	if err := b.verifyWhole(); err != nil {
		return nil, fmt.Errorf("open %s: %w", o.Path, err)
	}
	return file.fileChecks, nil
}

// readAhead reads the file once in order, so that what follows in the order of
// keys finds it in the cache of the system.
func readAhead(file io.ReaderAt, size int64) {
	// A failure shows again where the page is needed.
	_, _ = io.CopyBuffer(struct{ io.Writer }{io.Discard}, struct{ io.Reader }{io.NewSectionReader(file, 0, size)}, make([]byte, 1<<20))
}

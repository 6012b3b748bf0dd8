package snapshot

import (
	"errors"
	"io"

	"coffer/store"
)

// Archives returns the records of the archive files that the state in a container refers to. Those rows come near the start
// of the container, so Archives reads little more than the header. It therefore does not verify the container as a whole.
func Archives(from io.Reader) (files []store.ArchiveFile, err error) {
	r, err := NewReader(from)
	if err != nil || r.Header().Version < 2 {
		return nil, err
	}
	for {
		row, err := r.Next()
		if errors.Is(err, io.EOF) || err == nil && row.Bucket > store.ArchiveFilesBucket {
			return files, nil
		}
		if err == nil && row.Bucket == store.ArchiveFilesBucket {
			files = append(files, store.ArchiveFile{})
			err = store.Decode(row.Value(), &files[len(files)-1])
		}
		if err != nil {
			return nil, err
		}
	}
}

package store

import (
	"context"
	"io"
)

// Reader returns a reader for the whole file. Its reads time out if the disk hangs. It does not compare the bytes with the
// file's record.
func (d *ArchiveDisk) Reader(ctx context.Context, f ArchiveFile) io.Reader {
	return &archiveReader{ctx: ctx, disk: d, file: f, buffer: make([]byte, verifiedAtOnce)}
}

// archiveReader reads into its own buffer rather than the caller's, because a call that timed out may still write to it.
type archiveReader struct {
	ctx    context.Context
	disk   *ArchiveDisk
	file   ArchiveFile
	offset int64
	buffer []byte
	unread []byte
	err    error
}

func (r *archiveReader) Read(to []byte) (int, error) {
	if len(r.unread) == 0 && r.err == nil {
		r.fill()
	}
	if len(r.unread) == 0 {
		return 0, r.err
	}
	count := copy(to, r.unread)
	r.unread = r.unread[count:]
	return count, nil
}

func (r *archiveReader) fill() {
	offset := r.offset
	count, err := withFile(r.ctx, r.disk, r.file, verifyTimeoutFactor*r.disk.Patience, func(file openedFile) (int, error) {
		return file.readPart(r.buffer, offset)
	})
	switch {
	case err != nil:
		r.err = err
	case count == 0:
		r.err = io.EOF
	default:
		r.unread = r.buffer[:count]
		r.offset += int64(count)
	}
}

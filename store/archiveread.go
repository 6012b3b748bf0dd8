package store

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"coffer/store/archivefile"
	"coffer/store/osfile"
)

// SupersededDir is the subfolder of the archive for files that an erasure has replaced. Only older backups need those files.
const SupersededDir = "superseded"

// ErrNoArchive means that no archive directory is configured.
var ErrNoArchive = errors.New("no archive directory is given (--archive-dir, COFFER_ARCHIVE_DIR)")

// ErrSuperseded means that a file which the state still refers to is readable, but is in SupersededDir, where an operator
// may delete it.
var ErrSuperseded = errors.New("it is in the folder " + SupersededDir + "/ but is still needed, so do not delete it: run coffer archive, which moves it back")

// verifiedAtOnce is how many bytes Verify reads in one call to the disk.
const verifiedAtOnce = 1 << 20

// openedFile is an archive file that is open for the duration of one call to the disk. No file stays open between calls, so
// that the disk can be unmounted at any time.
type openedFile struct {
	ArchiveReader
	superseded bool // it was found in SupersededDir
}

// withFile opens a file, reads from it and closes it, in one call to the disk.
func withFile[T any](ctx context.Context, d *ArchiveDisk, f ArchiveFile, timeout time.Duration, read func(openedFile) (T, error)) (T, error) {
	name := filepath.Base(f.Name())
	return onDisk(ctx, d, name, timeout, func() (result T, err error) {
		file, err := d.find(name)
		if err != nil {
			return result, err
		}
		result, err = read(file)
		return result, errors.Join(err, file.Close())
	})
}

func (d *ArchiveDisk) find(name string) (openedFile, error) {
	file, err := d.Open(filepath.Join(d.Dir, name))
	if !errors.Is(err, fs.ErrNotExist) {
		return openedFile{file, false}, err
	}
	older, olderErr := d.Open(filepath.Join(d.Dir, SupersededDir, name))
	if olderErr != nil {
		return openedFile{}, err
	}
	return openedFile{older, true}, nil
}

// Present checks that a file is in the archive directory and has the recorded size, and returns its modification time. It
// does not read the content.
func (d *ArchiveDisk) Present(ctx context.Context, f ArchiveFile) (time.Time, error) {
	return withFile(ctx, d, f, d.Patience, func(file openedFile) (time.Time, error) {
		info, err := file.Stat()
		switch {
		case err != nil:
			return time.Time{}, err
		case info.Size() != f.Bytes:
			return time.Time{}, fmt.Errorf("%w: it has the wrong size, %d bytes", archivefile.ErrDamaged, info.Size())
		case file.superseded:
			return time.Time{}, ErrSuperseded
		}
		return info.ModTime(), nil
	})
}

// Verify reads a whole file from the disk, compares its SHA-256 with the record, and returns the file's index. If pace is
// not nil, Verify calls it after each chunk with the number of bytes read.
func (d *ArchiveDisk) Verify(ctx context.Context, f ArchiveFile, pace func(bytes int)) (*archivefile.Index, error) {
	sum, buffer := sha256.New(), make([]byte, verifiedAtOnce)
	// The loop reads past the recorded size, so that a file with extra bytes at its end gets a different hash.
	for offset := int64(0); offset <= f.Bytes; offset += verifiedAtOnce {
		count, err := withFile(ctx, d, f, verifyTimeoutFactor*d.Patience, func(file openedFile) (int, error) {
			return file.readPart(buffer, offset)
		})
		if err != nil {
			return nil, err
		}
		sum.Write(buffer[:count])
		if pace != nil {
			pace(count)
		}
	}
	if [sha256.Size]byte(sum.Sum(nil)) != f.SHA256 {
		return nil, fmt.Errorf("%w: its SHA-256 differs from the recorded one", archivefile.ErrDamaged)
	}
	return withFile(ctx, d, f, verifyTimeoutFactor*d.Patience, func(file openedFile) (*archivefile.Index, error) {
		defer file.forget() // Otherwise the cached file would push pages of state.db out of the page cache.
		return f.readIndex(file)
	})
}

// readPart fills buffer from offset on, or up to the end of the file. Before the first part it drops the file from the
// operating system's page cache, because a cached copy would hide damage on the disk.
func (file openedFile) readPart(buffer []byte, offset int64) (int, error) {
	if offset == 0 {
		file.forget()
	}
	count, err := file.ReadAt(buffer, offset)
	if errors.Is(err, io.EOF) {
		return count, nil
	}
	return count, err
}

func (file openedFile) forget() {
	if cached, ok := file.ArchiveReader.(*os.File); ok {
		osfile.Forget(cached)
	}
}

// Block returns the verified rows of one block of a file. The index x must be the one that Verify returned for that file.
func (d *ArchiveDisk) Block(ctx context.Context, f ArchiveFile, x *archivefile.Index, block uint64) ([][]byte, error) {
	return withFile(ctx, d, f, verifyTimeoutFactor*d.Patience, func(file openedFile) ([][]byte, error) { return x.Block(file, block) })
}

// readIndex reads the index of the opened file, and returns an error unless it matches the record f.
func (f *ArchiveFile) readIndex(file io.ReaderAt) (*archivefile.Index, error) {
	x, err := archivefile.ReadIndex(file, f.Bytes, f.Index)
	if err == nil && (x.Journal != f.Journal || x.First != f.First || x.First+x.Rows != f.End) {
		return nil, archivefile.ErrDamaged
	}
	return x, err
}

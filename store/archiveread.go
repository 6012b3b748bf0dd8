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

// SupersededDir is the folder of an archive with the files that an erasure has replaced. Only older backups need them.
const SupersededDir = "superseded"

// ErrNoArchive says that nobody has named the directory of the archive.
var ErrNoArchive = errors.New("no archive directory is given (--archive-dir, COFFER_ARCHIVE_DIR)")

// ErrSuperseded says that a file on record can be read, but lies where operators delete files.
var ErrSuperseded = errors.New("it lies in " + SupersededDir + "/ and must not be deleted: run coffer archive, which moves it back")

// verifiedAtOnce is how many bytes Verify reads in one call to the disk.
const verifiedAtOnce = 1 << 20

// openedFile is an archive file during one call to the disk. None stays open, so that the disk can be
// unmounted at any time.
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

// Present returns when a file was last written, or why it is not in the directory with its size.
// It reads none of it.
func (d *ArchiveDisk) Present(ctx context.Context, f ArchiveFile) (time.Time, error) {
	return withFile(ctx, d, f, d.Patience, func(file openedFile) (time.Time, error) {
		info, err := file.Stat()
		switch {
		case err != nil:
			return time.Time{}, err
		case info.Size() != f.Bytes:
			return time.Time{}, fmt.Errorf("%w: it has %d bytes", archivefile.ErrDamaged, info.Size())
		case file.superseded:
			return time.Time{}, ErrSuperseded
		}
		return info.ModTime(), nil
	})
}

// Verify reads a whole file from the disk, compares its SHA-256, and returns its index.
// Unless pace is nil, it is called after each part with the number of its bytes.
func (d *ArchiveDisk) Verify(ctx context.Context, f ArchiveFile, pace func(bytes int)) (*archivefile.Index, error) {
	sum, buffer := sha256.New(), make([]byte, verifiedAtOnce)
	// One byte more than the record has is asked for, so that a longer file gets another hash.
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
		return nil, fmt.Errorf("%w: it has another SHA-256", archivefile.ErrDamaged)
	}
	return withFile(ctx, d, f, verifyTimeoutFactor*d.Patience, func(file openedFile) (*archivefile.Index, error) {
		defer file.forget() // It would push pages of state.db out of the cache.
		return f.readIndex(file)
	})
}

// readPart fills a buffer as far as the file reaches. Before the first part it empties the system's
// cache of the file, which would hide what has happened to the disk.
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

// Block returns the verified rows of one block of a file, whose index Verify has returned.
func (d *ArchiveDisk) Block(ctx context.Context, f ArchiveFile, x *archivefile.Index, block uint64) ([][]byte, error) {
	return withFile(ctx, d, f, verifyTimeoutFactor*d.Patience, func(file openedFile) ([][]byte, error) { return x.Block(file, block) })
}

// readIndex returns the index of the opened file, if that is the one on record.
func (f *ArchiveFile) readIndex(file io.ReaderAt) (*archivefile.Index, error) {
	x, err := archivefile.ReadIndex(file, f.Bytes, f.Index)
	if err == nil && (x.Journal != f.Journal || x.First != f.First || x.First+x.Rows != f.End) {
		return nil, archivefile.ErrDamaged
	}
	return x, err
}

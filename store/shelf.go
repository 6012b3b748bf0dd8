package store

import (
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"sync/atomic"

	"coffer/store/archivefile"
)

// SupersededDir is the folder of an archive with the files that an erasure has replaced. Only older backups need them.
const SupersededDir = "superseded"

// ErrNoArchive says that nobody has named the directory of the archive.
var ErrNoArchive = errors.New("no archive directory is given (--archive-dir, COFFER_ARCHIVE_DIR)")

// ErrSuperseded says that a file on record can be read, but lies where operators delete files.
var ErrSuperseded = errors.New("it lies in " + SupersededDir + "/ and must not be deleted: run coffer archive, which moves it back")

// shelf reads the files of an archive. It keeps none open, so that their disk can be unmounted at
// any time, and remembers at most about 100 MiB of what it has verified.
type shelf struct {
	dir     string
	indexes [32]atomic.Pointer[knownIndex]
	blocks  [512]atomic.Pointer[knownBlock]
	large   atomic.Pointer[knownBlock] // the last block of more than smallBlock bytes
}

const smallBlock = 128 << 10

type knownIndex struct {
	sum   [32]byte
	index *archivefile.Index
}

type knownBlock struct {
	sum    [32]byte // of its file's index
	number uint64
	rows   [][]byte
}

// Mount names the directory of the archive, before the first view is opened. It need not exist.
func (db *DB) Mount(dir string) { db.shelf.dir = dir }

// Open opens the file in the directory of an archive.
func (f *ArchiveFile) Open(dir string) (*os.File, error) {
	if dir == "" {
		return nil, ErrNoArchive
	}
	file, err := os.Open(filepath.Join(dir, filepath.Base(f.Name())))
	if errors.Is(err, fs.ErrNotExist) {
		if older, err := os.Open(filepath.Join(dir, SupersededDir, filepath.Base(f.Name()))); err == nil {
			return older, nil
		}
	}
	return file, err
}

// Present tells why the file is not in a directory with its size. It reads none of it.
func (f *ArchiveFile) Present(dir string) error {
	file, err := f.Open(dir)
	if err != nil {
		return err
	}
	info, err := file.Stat()
	if err == nil && info.Size() != f.Bytes {
		err = fmt.Errorf("%w: it has %d bytes", archivefile.ErrDamaged, info.Size())
	}
	if err == nil && filepath.Dir(file.Name()) != filepath.Clean(dir) {
		err = ErrSuperseded
	}
	return errors.Join(err, file.Close())
}

// Verify reads the whole file in a directory, compares its SHA-256, and returns its index.
func (f *ArchiveFile) Verify(dir string) (x *archivefile.Index, err error) {
	file, err := f.Open(dir)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	sum := sha256.New()
	if _, err := io.Copy(sum, file); err != nil {
		return nil, err
	}
	if [sha256.Size]byte(sum.Sum(nil)) != f.SHA256 {
		return nil, fmt.Errorf("%w: it has another SHA-256", archivefile.ErrDamaged)
	}
	return f.readIndex(file)
}

func (s *shelf) row(f *ArchiveFile, number uint64) ([]byte, error) {
	block, place := (number-f.First)/archivefile.BlockRows, (number-f.First)%archivefile.BlockRows
	slot := &s.blocks[(binary.BigEndian.Uint64(f.Index[:])+block)%uint64(len(s.blocks))]
	for _, known := range [...]*knownBlock{slot.Load(), s.large.Load()} {
		if known != nil && known.number == block && known.sum == f.Index {
			return known.rows[place], nil
		}
	}
	rows, err := s.read(f, block)
	if err != nil {
		return nil, err
	}
	size := 0
	for _, row := range rows {
		size += len(row)
	}
	if size > smallBlock {
		slot = &s.large
	}
	slot.Store(&knownBlock{f.Index, block, rows})
	return rows[place], nil
}

func (s *shelf) read(f *ArchiveFile, block uint64) (rows [][]byte, err error) {
	file, err := f.Open(s.dir)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	slot := &s.indexes[int(f.Index[0])%len(s.indexes)]
	known := slot.Load()
	if known == nil || known.sum != f.Index {
		known = &knownIndex{sum: f.Index}
		if known.index, err = f.readIndex(file); err != nil {
			return nil, err
		}
		slot.Store(known)
	}
	return known.index.Block(file, block)
}

// readIndex returns the index of the opened file, if that is the one on record.
func (f *ArchiveFile) readIndex(file *os.File) (*archivefile.Index, error) {
	x, err := archivefile.ReadIndex(file, f.Bytes, f.Index)
	if err == nil && (x.Journal != f.Journal || x.First != f.First || x.First+x.Rows != f.End) {
		return nil, archivefile.ErrDamaged
	}
	return x, err
}

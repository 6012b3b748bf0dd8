package store

import (
	"context"
	"encoding/binary"
	"sync/atomic"

	"coffer/store/archivefile"
)

// shelf reads rows from archive files, and caches up to about 100 MiB of verified indexes and blocks.
type shelf struct {
	disk    *ArchiveDisk // nil until it is mounted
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

// Mount sets the archive directory, which need not exist. Call it before the first view is opened.
func (db *DB) Mount(dir string) { db.MountDisk(NewArchiveDisk(dir)) }

// MountDisk is like Mount, for an ArchiveDisk that other code uses too, so that all users share its limits on concurrent
// calls.
func (db *DB) MountDisk(disk *ArchiveDisk) { db.shelf.disk = disk }

func (s *shelf) row(f *ArchiveFile, number uint64) ([]byte, error) {
	block, place := (number-f.First)/archivefile.BlockRows, (number-f.First)%archivefile.BlockRows
	slot := &s.blocks[(binary.BigEndian.Uint64(f.Index[:])+block)%uint64(len(s.blocks))]
	for _, known := range [...]*knownBlock{slot.Load(), s.large.Load()} {
		if known != nil && known.number == block && known.sum == f.Index {
			return known.rows[place], nil
		}
	}
	rows, err := s.read(*f, block)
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

// read reads one block of a file from the disk. It blocks for at most twice the disk's timeout, once for a free slot and
// once for the call, which bounds how long the caller's view is held open.
func (s *shelf) read(f ArchiveFile, block uint64) ([][]byte, error) {
	if s.disk == nil {
		return nil, ErrNoArchive
	}
	rows, err := withFile(context.Background(), s.disk, f, s.disk.Patience, func(file openedFile) ([][]byte, error) {
		index, err := s.index(&f, file)
		if err != nil {
			return nil, err
		}
		return index.Block(file, block)
	})
	if err != nil && s.disk.Failed != nil {
		s.disk.Failed(f, err)
	}
	return rows, err
}

func (s *shelf) index(f *ArchiveFile, file openedFile) (*archivefile.Index, error) {
	slot := &s.indexes[int(f.Index[0])%len(s.indexes)]
	known := slot.Load()
	if known != nil && known.sum == f.Index {
		return known.index, nil
	}
	index, err := f.readIndex(file)
	if err != nil {
		return nil, err
	}
	slot.Store(&knownIndex{f.Index, index})
	return index, nil
}

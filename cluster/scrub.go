package cluster

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"syscall"
	"time"

	"github.com/hashicorp/raft"
	bbolterrors "go.etcd.io/bbolt/errors"

	"coffer/store/osfile"
)

const (
	// scrubRest is the ratio of the scrub's pauses to its working time. It limits the scrub to 2 % of a core.
	scrubRest = 49
	// scrubChunk is how many bytes are compared at a time. Appends to the log are blocked while a chunk is read.
	scrubChunk = 128 << 10
)

// ScrubLog verifies every entry of raft.db, and checks that the disk holds the same bytes as the operating system's page
// cache. If it finds damage, it returns an error that wraps ErrLogDamaged, and the caller is responsible for stopping the
// node.
func (c *Cluster) ScrubLog(ctx context.Context) error {
	rested := time.Now()
	rest := func() error {
		worked := time.Since(rested)
		if worked < time.Millisecond {
			return nil
		}
		if !c.backOff(ctx, min(scrubRest*worked, time.Second)) {
			return ErrStopping
		}
		rested = time.Now()
		return nil
	}
	first, last, _ := c.storage.logs.measure()
	for index := max(first, 1); index <= last; index++ {
		err := errors.Join(c.storage.logs.verify(index), rest())
		if err != nil {
			return err
		}
	}
	return c.storage.bolt.(*boltStore).compareWithDisk(rest)
}

// verify reads an entry and checks its checksum. It skips an entry that was deleted in the meantime.
func (s *logStore) verify(index uint64) error {
	s.deleting.Lock()
	defer s.deleting.Unlock()
	first, last, _ := s.measure()
	if index < first || index > last {
		return nil
	}
	var entry raft.Log
	err := storageCall(s.failure, s.limit, "get", s.observe.Storage, func() error { return s.inner.GetLog(index, &entry) })
	if errors.Is(err, bbolterrors.ErrDatabaseNotOpen) {
		return ErrStopping
	}
	if err == nil {
		err = checkLog(index, &entry)
	}
	if err != nil {
		return fmt.Errorf("%w: entry %d: %w", ErrLogDamaged, index, err)
	}
	return nil
}

func (s *boltStore) compareWithDisk(rest func() error) error {
	disk, err := osfile.OpenUncached(s.file.Name())
	if err != nil {
		return err
	}
	defer func() { _ = disk.Close() }() // It is only read.
	cached, stored := make([]byte, scrubChunk), make([]byte, scrubChunk)
	for offset := int64(0); err == nil; offset += scrubChunk {
		s.mu.Lock()
		length, errCache := s.file.ReadAt(cached, offset)
		_, errDisk := disk.ReadAt(stored[:length], offset)
		s.mu.Unlock()
		if errDisk != nil && !errors.Is(errDisk, syscall.EIO) && !errors.Is(errDisk, io.EOF) {
			return errDisk
		}
		if errDisk != nil || errors.Is(errCache, syscall.EIO) || !bytes.Equal(cached[:length], stored[:length]) {
			return errors.Join(fmt.Errorf("%w: after byte %d, the disk does not return what was written", ErrLogDamaged, offset), errDisk)
		}
		if errors.Is(errCache, io.EOF) {
			return nil
		}
		err = errors.Join(errCache, rest())
	}
	return err
}

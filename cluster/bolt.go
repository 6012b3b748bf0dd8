package cluster

import (
	"errors"
	"fmt"
	"os"
	"sync"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
	"go.etcd.io/bbolt"

	"coffer/store/osfile"
)

// boltStore is raft.db, open for writing. Every change is durable when it returns.
// bbolt syncs no commit: an append takes one sync here, where bbolt needs two (commitrecord.go).
type boltStore struct {
	*raftboltdb.BoltStore
	file *os.File     // the one that bbolt has open
	sync func() error // of that file

	twoSyncs bool // bbolt syncs every commit itself (twosyncs.go)

	mu       sync.Mutex // from a commit until it is durable: the next one reuses pages of the one before
	pages    *boltFile
	children []uint64 // see appended; nil unless the last commit was listed
	failed   error    // ends all writing: bbolt would count pages as free that a voided commit has let go
}

// openBolt opens raft.db for writing, or creates it. Its pages must have been inspected before.
func openBolt(path string) (*boltStore, error) { return openBoltSyncing(path, false) }

// openBoltSyncing is openBolt with the choice of Config.TwoSyncs. A file may change between the two at any start.
func openBoltSyncing(path string, twoSyncs bool) (s *boltStore, err error) {
	if err := settleLastCommit(path, twoSyncs); err != nil {
		return nil, err
	}
	s = &boltStore{twoSyncs: twoSyncs}
	s.BoltStore, err = raftboltdb.New(raftboltdb.Options{
		Path: path, NoSync: !twoSyncs,
		BoltOptions: &bbolt.Options{
			Timeout:         lockTimeout,
			NoFreelistSync:  true,
			FreelistType:    bbolt.FreelistMapType,
			InitialMmapSize: osfile.MapRoom(1 << 30),
			OpenFile: func(name string, flag int, mode os.FileMode) (_ *os.File, err error) {
				s.file, err = os.OpenFile(name, flag, mode)
				return s.file, err
			},
		},
		MsgpackUseNewTimeFormat: false, // frozen: both formats are read, only this one is written
	})
	if err != nil {
		return nil, err
	}
	s.sync, s.pages = s.Sync, &boltFile{file: s.file}
	if s.pages.pageSize, err = s.pages.findPageSize(); err == nil {
		err = s.finish(false) // raft-boltdb has committed its buckets
	}
	if err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

// maxListedBytes is how much an append may hold before a second sync is cheaper than reading its pages.
const maxListedBytes = 256 << 10

// StoreLogs appends entries behind all others.
func (s *boltStore) StoreLogs(logs []*raft.Log) error {
	size := 0
	for _, log := range logs {
		size += len(log.Data)
	}
	return s.commit(size <= maxListedBytes, func() error { return s.BoltStore.StoreLogs(logs) })
}

// StoreLog appends one entry.
func (s *boltStore) StoreLog(log *raft.Log) error { return s.StoreLogs([]*raft.Log{log}) }

// DeleteRange removes the entries from low to high.
func (s *boltStore) DeleteRange(low, high uint64) error {
	return s.commit(false, func() error { return s.BoltStore.DeleteRange(low, high) })
}

// Set stores a value beside the log.
func (s *boltStore) Set(key, value []byte) error {
	return s.commit(false, func() error { return s.BoltStore.Set(key, value) })
}

// SetUint64 stores a number beside the log.
func (s *boltStore) SetUint64(key []byte, value uint64) error {
	return s.commit(false, func() error { return s.BoltStore.SetUint64(key, value) })
}

// commit makes a transaction durable. Only an append may ask that its pages be listed.
func (s *boltStore) commit(listed bool, transaction func() error) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.failed == nil {
		s.failed = transaction()
	}
	if s.failed == nil {
		s.failed = s.finish(listed)
	}
	return s.failed
}

// finish makes the newest commit durable. One that fails is voided: after a failed
// sync the page cache shows a restart what the disk may never get.
func (s *boltStore) finish(listed bool) error {
	newest, _, err := s.pages.commits()
	if err != nil {
		return err
	}
	if s.twoSyncs {
		return s.pages.noteDurable(s.file, newest, plainSuccessorAt)
	}
	if err := s.record(newest, listed); err != nil {
		return errors.Join(fmt.Errorf("finish a commit: %w", err), newest.void(s.file))
	}
	return s.pages.noteDurable(s.file, newest, successorAt)
}

// record writes the record of a commit, durably.
func (s *boltStore) record(newest *metaPage, listed bool) error {
	written, err := s.listOrSync(newest, listed)
	if err != nil {
		return err
	}
	if _, err := s.file.WriteAt(written.record(), newest.offset+recordAt); err != nil {
		return err
	}
	return s.sync()
}

// listOrSync lists the pages of a commit that are not durable yet. Where it cannot tell
// which they are, it syncs: then there are none.
func (s *boltStore) listOrSync(c *metaPage, listed bool) (*pageList, error) {
	before := s.children
	s.children = nil
	if listed {
		list, children, err := s.pages.appended(c, before)
		s.children = children
		if err != nil || before != nil && len(list.ids) <= maxListed {
			return list, err
		}
	}
	return s.pages.newList(c), s.sync()
}

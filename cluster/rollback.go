package cluster

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"io"
	"os"

	"github.com/hashicorp/go-msgpack/v2/codec"
	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"

	"coffer/store/boltpage"
)

// chooseCommit takes the newest commit that has finished.
func (f *boltFile) chooseCommit() error {
	newer, older, err := f.commits()
	if err != nil {
		return err
	}
	f.commit, f.torn = newer, older == nil
	if older == nil {
		if err := f.checkNoneIsLost(newer); err != nil {
			return err
		}
	}
	if whole, err := f.finished(newer); whole || err != nil {
		return err
	}
	if f.legacy = cmp.Or(older, newer).plain(); f.legacy {
		return nil
	}
	if older == nil || older.successor() == newer.Transaction {
		return errNoCommit
	}
	f.commit, f.unfinished, f.torn = older, newer, true
	if whole, err := f.finished(older); whole || err != nil {
		return err
	}
	return errNoCommit
}

// checkNoneIsLost is for a file with one valid meta page. If that page notes a durable successor, the other one
// was damaged after its sync, and going on without it would forget an acknowledged entry or a vote.
func (f *boltFile) checkNoneIsLost(survivor *metaPage) error {
	note := make([]byte, 8)
	if _, err := f.file.ReadAt(note, survivor.offset+plainSuccessorAt); err != nil {
		return err
	}
	if max(survivor.successor(), order.Uint64(note)) > survivor.Transaction {
		return errNoCommit
	}
	return nil
}

var errNoCommit = errors.New("the last completed write is incomplete on disk")

// settleLastCommit leaves the newest meta page of a file, if there is one, finished and
// durable: the next commit may have to fall back on it. A crash meanwhile changes nothing.
func settleLastCommit(path string, twoSyncs bool) (err error) {
	file, err := os.OpenFile(path, os.O_RDWR, 0)
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	lock, err := openReadOnly(path)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, lock.Close()) }()
	f, err := boltFileOf(file)
	if err != nil {
		return err
	}
	switch {
	case f.unfinished != nil:
		err = f.unfinished.void(file)
	case f.legacy:
		_, err = file.WriteAt(f.newList(f.commit).record(), f.commit.offset+recordAt)
	default:
		err = f.writeAgain(file)
	}
	if err = errors.Join(err, file.Sync()); err != nil || !twoSyncs {
		return err
	}
	return f.removeRecords(file)
}

// writeAgain hands the last commit to the system once more. Its process may have died in a
// sync that failed later: then the page cache has it, and no sync would write it.
func (f *boltFile) writeAgain(file io.WriterAt) error {
	for _, id := range f.commit.listed() {
		p, err := f.read(f.commit, id)
		if err != nil {
			return err
		}
		if _, err := file.WriteAt(p, int64(id)*f.pageSize); err != nil {
			return err
		}
	}
	_, err := file.WriteAt(f.commit.record, f.commit.offset+recordAt)
	return err
}

// rolledBack reads raft.db as it was before an unfinished commit. bbolt cannot, unless the file
// is changed; but a file is judged, and verified, without that. It is for one goroutine.
type rolledBack struct {
	*raftboltdb.BoltStore // holds the lock, and refuses to write
	file                  *os.File
	pages                 *boltFile // inspected
	held                  extent
}

// FirstIndex is that of the oldest entry, 0 for none.
func (r rolledBack) FirstIndex() (uint64, error) { return r.held.first, nil }

// LastIndex is that of the newest entry, 0 for none.
func (r rolledBack) LastIndex() (uint64, error) { return r.held.last(), nil }

// GetUint64 is refused: values beside the log carry checksums.
func (r rolledBack) GetUint64([]byte) (uint64, error) { return 0, errors.ErrUnsupported }

// GetLog reads one entry as raft-boltdb has encoded it.
func (r rolledBack) GetLog(index uint64, log *raft.Log) error {
	value, err := r.get(bucketLog, binary.BigEndian.AppendUint64(nil, index), raft.ErrLogNotFound)
	if err != nil {
		return err
	}
	return codec.NewDecoderBytes(value, new(codec.MsgpackHandle)).Decode(log)
}

// Get reads a value beside the log.
func (r rolledBack) Get(key []byte) ([]byte, error) {
	return r.get(bucketConf, key, raftboltdb.ErrKeyNotFound)
}

// Close lets go of the file.
func (r rolledBack) Close() error { return errors.Join(r.file.Close(), r.BoltStore.Close()) }

func (r rolledBack) get(bucket string, key []byte, missing error) (value []byte, err error) {
	header, err := r.find(r.pages.commit.Root, []byte(bucket))
	if err != nil {
		return nil, err
	}
	if root, inline := boltpage.Bucket(header); root == 0 {
		value = inline.Value(key)
	} else {
		value, err = r.find(root, key)
	}
	if err == nil && value == nil {
		return nil, missing
	}
	return bytes.Clone(value), err
}

// find returns the value of key in the tree below a page, or nil.
func (r rolledBack) find(id uint64, key []byte) ([]byte, error) {
	p, err := r.pages.read(r.pages.commit, id)
	if err != nil {
		return nil, err
	}
	if p.Kind() == boltpage.Leaf {
		return p.Value(key), nil
	}
	return r.find(p.Child(p.Covering(key)), key)
}

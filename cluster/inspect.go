package cluster

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"syscall"

	bbolterrors "go.etcd.io/bbolt/errors"

	"coffer/store/boltpage"
)

// The buckets of raft-boltdb.
const (
	bucketLog  = "logs"
	bucketConf = "conf"
)

// openInspected opens raft.db for reading, under a lock that keeps writers away, and inspects all its pages.
// It returns the extent of its log and whether the last write was torn.
func openInspected(path string) (_ raftFile, held extent, torn bool, err error) {
	bolt, err := openReadOnly(path)
	if errors.Is(err, bbolterrors.ErrTimeout) {
		return nil, extent{}, false, refuse(err, "raft.db is in use by another process; stop the node that runs on this data directory first")
	}
	if err != nil {
		return nil, extent{}, false, judgeError(err)
	}
	file, err := os.Open(path)
	if err != nil {
		return nil, extent{}, false, errors.Join(judgeError(err), bolt.Close())
	}
	f, err := boltFileOf(file)
	if err == nil {
		held, err = f.log()
	}
	if err != nil {
		return nil, extent{}, false, errors.Join(judgeError(err), file.Close(), bolt.Close())
	}
	if f.unfinished != nil {
		return rolledBack{bolt, file, f, held}, held, true, nil
	}
	_ = file.Close() // it was only read
	return bolt, held, f.torn, nil
}

// judgeError tells a file that cannot be read just now from one that is damaged.
func judgeError(err error) error {
	if errors.Is(err, syscall.EIO) {
		return fmt.Errorf("read raft.db: %w: %w", err, ErrLogDamaged)
	}
	var system *fs.PathError
	if errors.As(err, &system) {
		return fmt.Errorf("read raft.db: %w", err)
	}
	return refuse(err, "raft.db is damaged or not a raft log")
}

// log verifies the structure of all pages and returns the extent of the log, which has no holes.
func (f *boltFile) log() (held extent, err error) {
	found := 0
	err = f.tree(f.root, nil, nil, 0, func(bucket item) error {
		found++
		switch name := string(bucket.key); {
		case !bucket.bucket || (name != bucketLog && name != bucketConf):
			return fmt.Errorf("unknown bucket %q, another program wrote it", name)
		case name == bucketConf:
			return f.bucket(bucket, promise)
		default:
			return f.bucket(bucket, held.find)
		}
	})
	if err == nil && found != 2 {
		err = errors.New("buckets are missing, another program wrote it")
	}
	return held, err
}

// bucket visits the items of a bucket, which is a tree of its own or lies inline in its value.
func (f *boltFile) bucket(b item, visit func(item) error) error {
	if len(b.value) < boltpage.BucketSize {
		return fmt.Errorf("bucket %q is damaged", b.key)
	}
	if int64(len(b.value)) > f.pageSize { // only small buckets are inline
		return fmt.Errorf("bucket %q has a header of %d bytes", b.key, len(b.value))
	}
	root, inline := boltpage.Bucket(b.value)
	if root != 0 {
		if len(inline) > 0 {
			return fmt.Errorf("bucket %q is inline and elsewhere", b.key)
		}
		return f.tree(root, nil, nil, maxTreeDepth, visit)
	}
	if err := inline.VerifyInline(); err != nil {
		return fmt.Errorf("bucket %q: %w", b.key, err)
	}
	return visitLeaf(inline, visit)
}

func plain(i item) error {
	if i.bucket {
		return fmt.Errorf("nested bucket %q", i.key)
	}
	return nil
}

// promise accepts what a node has promised. A promise under a damaged name would be a forgotten one.
func promise(i item) error {
	if err := plain(i); err != nil {
		return err
	}
	switch string(i.key) {
	case keyIdentity, keyCurrentTerm, keyVote:
		return nil
	}
	return fmt.Errorf("unknown key %q", i.key)
}

// find adds the log entry stored under i, which must continue the extent.
func (e *extent) find(i item) error {
	if err := plain(i); err != nil {
		return err
	}
	if len(i.key) != 8 {
		return fmt.Errorf("log key %x is no index", i.key)
	}
	index := binary.BigEndian.Uint64(i.key)
	if index == 0 || (e.first != 0 && index != e.last()+1) {
		return fmt.Errorf("log entry %d does not follow entry %d", index, e.last())
	}
	e.push(index, len(i.value))
	return nil
}

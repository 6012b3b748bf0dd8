package store

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"
)

// ErrHung is wrapped by the error of a call to the archive's disk that has timed out.
var ErrHung = errors.New("the disk does not respond")

const (
	// MaxDiskCalls limits the concurrent calls to the archive's disk. A call that hangs cannot be cancelled and keeps its
	// thread, so this also limits the threads that a hung disk can block.
	MaxDiskCalls = 16
	// maxFileCalls limits the concurrent calls for one file, so that a single hanging file cannot use up MaxDiskCalls.
	maxFileCalls = 4

	// No customer waits while a whole file is read or the directory is changed, so these calls get a multiple of the read
	// timeout.
	verifyTimeoutFactor = 6
	changeTimeoutFactor = 24
)

// ArchiveDisk gives access to the archive directory, which may be on a disk that hangs. Every call therefore has a timeout.
// While a call that timed out has not returned, further calls for the same file fail at once with ErrHung.
//
// An ArchiveDisk is safe for concurrent use. Set its fields before the first use.
type ArchiveDisk struct {
	Dir      string        // empty if no archive is configured
	Patience time.Duration // the read timeout; it applies to the wait for a free slot, and again to the call
	// Open opens a file for reading. Tests replace it to simulate a disk that hangs.
	Open func(path string) (ArchiveReader, error)
	// Failed is called each time a view cannot read a row from a file. It must not block, and may be nil.
	Failed func(ArchiveFile, error)

	all   *diskTurns
	files sync.Map // of *diskTurns, by the name of the file; the directory has the empty name
}

// ArchiveReader is an open archive file.
type ArchiveReader interface {
	io.ReaderAt
	io.Closer
	Stat() (fs.FileInfo, error)
}

// diskTurns is a semaphore that limits concurrent calls. It also counts the calls that have timed out and are still running.
type diskTurns struct {
	taken   chan struct{}
	overdue atomic.Int32
}

func newDiskTurns(most int) *diskTurns { return &diskTurns{taken: make(chan struct{}, most)} }

func (t *diskTurns) take(ctx context.Context) error {
	select {
	case t.taken <- struct{}{}:
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// NewArchiveDisk returns an ArchiveDisk with the default timeout. It does not access the directory, which need not exist.
func NewArchiveDisk(dir string) *ArchiveDisk {
	return &ArchiveDisk{Dir: dir, Patience: 5 * time.Second, Open: openRegular, all: newDiskTurns(MaxDiskCalls)}
}

var errNotRegular = errors.New("it is not a regular file")

// openRegular opens path only if it is a regular file, because opening a pipe or a device may block forever.
func openRegular(path string) (ArchiveReader, error) {
	info, err := os.Stat(path)
	if err == nil && !info.Mode().IsRegular() {
		return nil, &fs.PathError{Op: "open", Path: path, Err: errNotRegular}
	}
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	return file, nil
}

// CheckDir returns an error unless the directory exists.
func (d *ArchiveDisk) CheckDir(ctx context.Context) error {
	info, err := onDisk(ctx, d, "", d.Patience, func() (fs.FileInfo, error) { return os.Stat(d.Dir) })
	if err == nil && !info.IsDir() {
		return &fs.PathError{Op: "open", Path: d.Dir, Err: errors.New("it is not a directory")}
	}
	return err
}

// Change runs a call that lists the directory or writes to it. After an error the call may still be
// running, so the caller must not touch anything that the call uses or sets.
func (d *ArchiveDisk) Change(ctx context.Context, call func() error) error {
	_, err := onDisk(ctx, d, "", changeTimeoutFactor*d.Patience, func() (struct{}, error) { return struct{}{}, call() })
	return err
}

// onDisk runs call, which accesses the named file, in its own goroutine, and waits for it until the timeout or the end of
// ctx. The goroutine may outlive that wait indefinitely, so call must not hold a view or a lock.
func onDisk[T any](ctx context.Context, d *ArchiveDisk, name string, timeout time.Duration, call func() (T, error)) (T, error) {
	var none T
	if d.Dir == "" {
		return none, ErrNoArchive
	}
	hung := &fs.PathError{Op: "use", Path: filepath.Join(d.Dir, name), Err: ErrHung}
	file, err := d.takeTurn(ctx, name, hung)
	if err != nil {
		return none, err
	}
	late, done := make(chan struct{}), make(chan struct{})
	timer := time.AfterFunc(timeout, func() {
		d.countOverdue(file, 1)
		close(late)
	})
	var result T
	var failure error
	go func() {
		defer close(done)
		result, failure = call()
		if !timer.Stop() {
			<-late
			d.countOverdue(file, -1)
		}
		<-d.all.taken
		<-file.taken
	}()
	select {
	case <-done:
		return result, failure
	case <-late:
		return none, hung
	case <-ctx.Done():
		return none, ctx.Err()
	}
}

// takeTurn acquires one of the file's slots and one of the disk's. It returns hung if the wait times out, if the file has an
// overdue call, or if overdue calls occupy all slots of the disk.
func (d *ArchiveDisk) takeTurn(ctx context.Context, name string, hung error) (*diskTurns, error) {
	known, _ := d.files.LoadOrStore(name, newDiskTurns(maxFileCalls))
	file := known.(*diskTurns)
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	if file.overdue.Load() > 0 || d.all.overdue.Load() == MaxDiskCalls {
		return nil, hung
	}
	ctx, cancel := context.WithTimeoutCause(ctx, d.Patience, hung)
	defer cancel()
	if err := file.take(ctx); err != nil {
		return nil, err
	}
	if err := d.all.take(ctx); err != nil {
		<-file.taken
		return nil, err
	}
	return file, nil
}

func (d *ArchiveDisk) countOverdue(file *diskTurns, change int32) {
	file.overdue.Add(change)
	d.all.overdue.Add(change)
}

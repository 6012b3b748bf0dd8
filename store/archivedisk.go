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

// ErrHung is wrapped by the error of a call for which the archive's disk has taken too long.
var ErrHung = errors.New("the disk does not answer")

const (
	// MaxDiskCalls is how many calls are on the archive's disk at once. A call that hangs cannot be
	// cancelled and keeps its thread, so this is also the most threads that a hung disk costs.
	MaxDiskCalls = 16
	// maxFileCalls keeps one file that hangs from taking the turns of all others.
	maxFileCalls = 4

	// Reading a whole file and writing keep no customer waiting, and get this multiple of the timeout of a read.
	verifyTimeoutFactor = 6
	changeTimeoutFactor = 24
)

// ArchiveDisk is the directory of an archive, on a disk that may hang. Callers give up after a while.
// A file with an overdue call is refused at once, until that call returns.
// Any goroutine may use it. Its fields are set before the first use.
type ArchiveDisk struct {
	Dir      string        // empty for none
	Patience time.Duration // the timeout of a read: how long it waits for its turn, and then for the disk
	// Open opens a file for reading. Tests put a disk that hangs in its place.
	Open func(path string) (ArchiveReader, error)
	// Failed is told of each row that a view could not read. It must not block, and may be nil.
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

// diskTurns limits the calls that are under way.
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

// NewArchiveDisk does not touch the directory, which need not exist.
func NewArchiveDisk(dir string) *ArchiveDisk {
	return &ArchiveDisk{Dir: dir, Patience: 5 * time.Second, Open: openRegular, all: newDiskTurns(MaxDiskCalls)}
}

var errNotRegular = errors.New("it is not a regular file")

// openRegular looks before it opens, because opening a pipe or a device may never end.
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

// onDisk runs a call about a file in a goroutine of its own. Nobody can wait for the end of that
// goroutine, so it must hold no view and no lock.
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

// takeTurn takes one of the file's turns and one of the disk's, or returns hung.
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

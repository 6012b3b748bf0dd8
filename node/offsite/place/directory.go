package place

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"syscall"
	"time"

	"coffer/store"
	"coffer/store/osfile"
)

const (
	// diskTimeout lets one call to the disk take 30 seconds, which is 24 times as long. A call waits
	// that long for its turn as well, see store.ArchiveDisk.
	diskTimeout = 1250 * time.Millisecond
	// callsAtOnce is how many calls store.ArchiveDisk lets a directory have under way.
	callsAtOnce = 4
	// listedAtOnce bounds the memory of a listing, since a folder may have millions of segments.
	listedAtOnce = 4096
)

// Directory is a place on a mounted disk. It is opened by its path each time, and is never made: a
// missing directory may be a disk that is not mounted. A disk that hangs costs at most four threads.
type Directory struct {
	root  string
	disk  *store.ArchiveDisk
	turns chan struct{}
}

func openDirectory(u *url.URL) (Place, error) {
	if u.Host != "" || !path.IsAbs(u.Path) || u.RawQuery != "" {
		return nil, errors.New("the URL of a directory must be file:///DIR, with three slashes, an absolute path and no query")
	}
	root := u.Path
	if runtime.GOOS == "windows" {
		root = strings.TrimPrefix(root, "/")
	}
	return NewDirectory(filepath.Clean(root)), nil
}

// NewDirectory returns the place of a path, without touching it.
func NewDirectory(root string) *Directory {
	disk := store.NewArchiveDisk(root)
	disk.Patience = diskTimeout
	return &Directory{root: root, disk: disk, turns: make(chan struct{}, callsAtOnce)}
}

// Path returns where a folder or an object lies. The top has the empty name.
func (d *Directory) Path(name string) string { return d.path(name) }

// call runs one step on the disk. After an error the step may still be running, so the caller must
// not use what the step sets. Callers queue here, so that a disk that is merely busy counts as sound.
func (d *Directory) call(ctx context.Context, step func() error) error {
	select {
	case d.turns <- struct{}{}:
	case <-ctx.Done():
		return unusable(context.Cause(ctx))
	}
	defer func() { <-d.turns }()
	err := d.disk.Change(ctx, step)
	if errors.Is(err, ErrExists) || errors.Is(err, ErrMissing) {
		return err
	}
	if ctx.Err() != nil && err != nil {
		return unusable(context.Cause(ctx))
	}
	return unusable(explainDenial(err))
}

// explainDenial marks the errors of a directory that does not let this process in.
func explainDenial(err error) error {
	switch {
	case errors.Is(err, syscall.EROFS):
		return classified{fmt.Errorf("%w: check the mount, and under systemd the unit's ReadWritePaths", err), ErrDenied}
	case errors.Is(err, fs.ErrPermission):
		return classified{err, ErrDenied}
	}
	return err
}

func (d *Directory) path(name string) string { return filepath.Join(d.root, filepath.FromSlash(name)) }

// missing turns the error of a file that does not exist into ErrMissing, unless the whole directory is gone.
func (d *Directory) missing(err error) error {
	if !errors.Is(err, fs.ErrNotExist) && !errors.Is(err, syscall.ENOTDIR) {
		return err
	}
	info, err := os.Stat(d.root)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return fmt.Errorf("%w: %s", ErrAbsent, d.root)
	case err != nil:
		return err
	case !info.IsDir():
		return fmt.Errorf("%w: %s is a file, not a directory", ErrAbsent, d.root)
	}
	return ErrMissing
}

// Has implements Place.
func (d *Directory) Has(ctx context.Context, name string) (bool, error) {
	err := d.call(ctx, func() error {
		_, err := os.Lstat(d.path(name))
		return d.missing(err)
	})
	if errors.Is(err, ErrMissing) {
		return false, nil
	}
	return err == nil, err
}

// List implements Place.
func (d *Directory) List(ctx context.Context, folder, after string, visit func(name string)) error {
	var dir *os.File
	err := d.call(ctx, func() (err error) {
		dir, err = os.Open(d.path(folder))
		return d.missing(err)
	})
	if errors.Is(err, ErrMissing) {
		return nil
	}
	if err != nil {
		return err
	}
	open := &openFolder{dir: dir}
	defer d.release(ctx, open)
	for {
		names, err := d.readNames(ctx, open)
		if err != nil || len(names) == 0 {
			return err
		}
		for _, name := range names {
			if name > after {
				visit(name)
			}
		}
	}
}

// openFolder is closed only between two reads, since a read that was given up may still be running.
// Package os does not bear both at once: some later listing of the process would crash.
type openFolder struct {
	mu  sync.Mutex
	dir *os.File
}

func (f *openFolder) next() ([]string, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.dir.Readdirnames(listedAtOnce)
}

func (f *openFolder) Close() error {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.dir.Close()
}

// readNames returns the next names of a folder, and none at its end.
func (d *Directory) readNames(ctx context.Context, folder *openFolder) ([]string, error) {
	var names []string
	err := d.call(ctx, func() (err error) {
		names, err = folder.next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	return names, nil
}

// release closes a file that was only read. If the disk hangs, the garbage collector does it later.
func (d *Directory) release(ctx context.Context, file io.Closer) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), diskTimeout)
	defer cancel()
	_ = d.call(ctx, file.Close) // Nothing was written, so nothing can be lost.
}

// Delete implements Place.
func (d *Directory) Delete(ctx context.Context, name string) error {
	err := d.call(ctx, func() error { return d.missing(os.Remove(d.path(name))) })
	if errors.Is(err, ErrMissing) {
		return nil
	}
	return err
}

// Sweep implements Place. It goes by the time of a file's last write.
func (d *Directory) Sweep(ctx context.Context, before time.Time) error {
	var unfinished []string
	err := d.List(ctx, "", "", func(name string) {
		if strings.HasPrefix(name, TemporaryPrefix) {
			unfinished = append(unfinished, d.path(name))
		}
	})
	for _, file := range unfinished {
		err = errors.Join(err, d.call(ctx, func() error { return removeIfOlder(file, before) }))
	}
	return err
}

func removeIfOlder(file string, before time.Time) error {
	info, err := os.Lstat(file)
	if err == nil && info.ModTime().Before(before) {
		err = os.Remove(file)
	}
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

// makeFolder makes a folder below the root, with a name as durable as what will be in it.
func (d *Directory) makeFolder(folder string) error {
	_, err := os.Stat(d.path(folder))
	if folder == "." || !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	parent := path.Dir(folder)
	err = d.makeFolder(parent)
	if err != nil {
		return err
	}
	err = os.Mkdir(d.path(folder), folderMode)
	if err == nil {
		// The node must be able to fill a folder that root has made in a take-over. Where the
		// file system lets root give nothing away, root has no more rights than the node either.
		_ = osfile.GiveToOwnerOf(d.root, d.path(folder))
	} else if !errors.Is(err, fs.ErrExist) {
		return err
	}
	return osfile.SyncDir(d.path(parent))
}

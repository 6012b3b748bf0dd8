package store_test

import (
	"crypto/sha256"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"coffer/store"
)

// stuckDisk makes one kind of call wait until back is closed, for the files of one journal.
type stuckDisk struct {
	*store.ArchiveDisk
	call    string
	back    chan struct{}
	waiting atomic.Int32
}

type stuckFile struct {
	store.ArchiveReader
	disk *stuckDisk
}

func newStuckDisk(dir, call string) *stuckDisk {
	d := &stuckDisk{ArchiveDisk: store.NewArchiveDisk(dir), call: call, back: make(chan struct{})}
	open := d.Open
	d.Open = func(path string) (store.ArchiveReader, error) {
		if !strings.HasPrefix(filepath.Base(path), "stuck") {
			return open(path)
		}
		d.wait("open")
		file, err := open(path)
		return stuckFile{file, d}, err
	}
	return d
}

func (d *stuckDisk) wait(call string) {
	if call == d.call {
		d.waiting.Add(1)
		<-d.back
	}
}

func (f stuckFile) Stat() (fs.FileInfo, error) {
	f.disk.wait("stat")
	return f.ArchiveReader.Stat()
}

func (f stuckFile) ReadAt(into []byte, offset int64) (int, error) {
	f.disk.wait("read")
	return f.ArchiveReader.ReadAt(into, offset)
}

func (f stuckFile) Close() error {
	f.disk.wait("close")
	return f.ArchiveReader.Close()
}

func placeFile(t *testing.T, dir, journal string, end uint64) store.ArchiveFile {
	t.Helper()
	f := store.ArchiveFile{Journal: journal, End: end, Bytes: 4, SHA256: sha256.Sum256([]byte("rows"))}
	if err := os.WriteFile(filepath.Join(dir, f.Name()), []byte("rows"), 0o600); err != nil {
		t.Fatal(err)
	}
	return f
}

func TestAFileThatHangsFailsInTimeLeavesOthersReadableAndComesBack(t *testing.T) {
	dir := t.TempDir()
	stuck, sound := placeFile(t, dir, "stuck", 256), placeFile(t, dir, "sound", 256)
	for _, call := range []string{"open", "stat", "read", "close"} {
		synctest.Test(t, func(t *testing.T) {
			d, began := newStuckDisk(dir, call), time.Now()
			var callers sync.WaitGroup
			for range 100 {
				callers.Go(func() {
					_, err := d.Present(t.Context(), stuck)
					if err == nil {
						_, err = d.Verify(t.Context(), stuck, nil)
					}
					if !errors.Is(err, store.ErrHung) {
						t.Errorf("a %s that hangs gives %v", call, err)
					}
				})
			}
			callers.Wait()
			if took := time.Since(began); took > 30*time.Second || d.waiting.Load() > 4 {
				t.Errorf("a %s that hangs took %v and keeps %d calls", call, took, d.waiting.Load())
			}
			began = time.Now()
			_, stuckErr := d.Present(t.Context(), stuck)
			_, soundErr := d.Present(t.Context(), sound)
			if !errors.Is(stuckErr, store.ErrHung) || soundErr != nil || time.Since(began) > 0 {
				t.Errorf("after %v the file that hangs gives %v, and another %v", time.Since(began), stuckErr, soundErr)
			}
			close(d.back)
			synctest.Wait()
			if _, err := d.Present(t.Context(), stuck); err != nil {
				t.Errorf("when the %s has returned: %v", call, err)
			}
		})
	}
}

func TestADiskThatHangsKeepsABoundedNumberOfCalls(t *testing.T) {
	dir := t.TempDir()
	synctest.Test(t, func(t *testing.T) {
		d, began := newStuckDisk(dir, "open"), time.Now()
		for end := range uint64(100) {
			if _, err := d.Present(t.Context(), placeFile(t, dir, "stuck", end)); !errors.Is(err, store.ErrHung) {
				t.Errorf("file %d gives %v", end, err)
			}
		}
		if d.waiting.Load() != store.MaxDiskCalls || time.Since(began) != store.MaxDiskCalls*d.Patience {
			t.Errorf("%d calls wait after %v", d.waiting.Load(), time.Since(began))
		}
		close(d.back)
		synctest.Wait()
		if err := d.CheckDir(t.Context()); err != nil {
			t.Errorf("when the disk is back: %v", err)
		}
	})
}

func TestAWriteThatHangsIsGivenUp(t *testing.T) {
	dir := t.TempDir()
	synctest.Test(t, func(t *testing.T) {
		back, began := make(chan struct{}), time.Now()
		defer close(back)
		err := store.NewArchiveDisk(dir).Change(t.Context(), func() error {
			<-back
			return nil
		})
		if !errors.Is(err, store.ErrHung) || time.Since(began) != 2*time.Minute {
			t.Errorf("after %v: %v", time.Since(began), err)
		}
	})
}

func TestWhatIsNoRegularFileIsNotOpened(t *testing.T) {
	dir, f := t.TempDir(), store.ArchiveFile{Journal: "sound", End: 256}
	if err := os.Mkdir(filepath.Join(dir, f.Name()), 0o700); err != nil {
		t.Fatal(err)
	}
	_, err := store.NewArchiveDisk(dir).Verify(t.Context(), f, nil)
	if err == nil || !strings.Contains(err.Error(), "not a regular file") {
		t.Errorf("a directory in the place of a file gives %v", err)
	}
}

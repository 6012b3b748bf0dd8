//go:build measure

package bench

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"golang.org/x/sys/unix"
)

// mappedFile writes a file to the disk, maps it, and touches all its pages.
func mappedFile(t *testing.T, content []byte) (*os.File, []byte) {
	t.Helper()
	if os.Getenv("FAULTS") == "" {
		t.Skip("like the benchmark cold-state, it needs special rights and a disk: run it with make faults")
	}
	file, err := os.Create(filepath.Join(t.TempDir(), "state.db"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = file.Close() })
	_, errWrite := file.Write(content)
	mapping, errMap := unix.Mmap(int(file.Fd()), 0, len(content), unix.PROT_READ, unix.MAP_SHARED)
	if err := errors.Join(errWrite, errMap, file.Sync()); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = unix.Munmap(mapping) })
	if !bytes.Equal(mapping, content) {
		t.Fatal("the mapping differs from the file")
	}
	return file, mapping
}

func TestEvictionTakesOnlyItsFile(t *testing.T) {
	content := randomBytes(1 << 20)
	evicted, mapping := mappedFile(t, content)
	other, _ := mappedFile(t, content)
	err := evict(t.Context(), os.Getpid(), evicted.Name())
	if errors.Is(err, errSkipped) {
		t.Skip(err)
	}
	if err != nil {
		t.Fatal(err)
	}
	if cached, err := cachedPages(other, len(content)); err != nil || cached == 0 {
		t.Errorf("another file of the same name has %d pages in memory, %v", cached, err)
	}
	var reads diskReads
	err = reads.addDuring(os.Getpid(), 1, func() error {
		if !bytes.Equal(mapping, content) {
			return errors.New("the file has changed")
		}
		return nil
	})
	if errors.Is(err, errSkipped) {
		t.Skip(err)
	}
	if err != nil || reads.count == 0 {
		t.Errorf("reading the evicted file took %+v, %v", reads, err)
	}
}

func TestALockedPageFailsTheEviction(t *testing.T) {
	t.Parallel()
	file, mapping := mappedFile(t, randomBytes(os.Getpagesize()))
	if err := unix.Mlock(mapping); err != nil {
		t.Skip(err)
	}
	if err := evict(t.Context(), os.Getpid(), file.Name()); !errors.Is(err, errSkipped) {
		t.Errorf("evicting a locked page returns %v", err)
	}
}

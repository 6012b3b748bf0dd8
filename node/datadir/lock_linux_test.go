package datadir

import (
	"os"
	"path/filepath"
	"strconv"
	"syscall"
	"testing"
)

// shareAsAChild duplicates the descriptors of a file. A child process holds such copies from its fork until its exec.
func shareAsAChild(t *testing.T, path string) {
	t.Helper()
	path, err := filepath.EvalSymlinks(path)
	must(t, err)
	descriptors, err := os.ReadDir("/proc/self/fd")
	must(t, err)
	shared := 0
	for _, entry := range descriptors {
		target, _ := os.Readlink(filepath.Join("/proc/self/fd", entry.Name()))
		if target != path {
			continue
		}
		descriptor, err := strconv.Atoi(entry.Name())
		must(t, err)
		duplicate, err := syscall.Dup(descriptor)
		must(t, err)
		t.Cleanup(func() { _ = syscall.Close(duplicate) })
		shared++
	}
	if shared == 0 {
		t.Fatalf("%s is not open", path)
	}
}

func TestAReadersLockEndsWhileAChildProcessStarts(t *testing.T) {
	dir := t.TempDir()
	tree{LockFile: ""}.write(t, dir)
	unlock, err := LockToRead(dir)
	must(t, err)
	shareAsAChild(t, filepath.Join(dir, LockFile))
	unlock()

	d, err := OpenDataDir(dir, "")
	must(t, err)
	must(t, d.Close())
}

package offline

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"coffer/store/osfile"
)

const (
	scratchPrefix = "coffer-verify-"
	// scratchLock is locked while a verification runs. It gets its content only then, so an empty one proves nothing.
	scratchLock = "in-use"
)

// inScratch gives work a new folder below dir for decrypted data, and removes it afterwards. If the process is killed, the
// next call for that directory removes the folder.
func inScratch(dir string, work func(folder string) error) (err error) {
	if dir == "" {
		dir = os.TempDir()
	}
	RemoveAbandonedScratch(dir)
	folder, err := os.MkdirTemp(dir, scratchPrefix)
	if err != nil {
		return fmt.Errorf("verify the backup: %w", err)
	}
	lock, err := os.Create(filepath.Join(folder, scratchLock))
	if err != nil {
		return errors.Join(err, os.Remove(folder))
	}
	defer func() { err = errors.Join(err, removeScratch(folder, lock)) }()
	if osfile.Lock(lock) == nil { // A file system without locks must not prevent the verification.
		_, err = lock.WriteString("coffer backup verify\n")
		err = errors.Join(err, lock.Sync())
	}
	if err != nil {
		return err
	}
	return work(folder)
}

// RemoveAbandonedScratch removes the folders that killed verifications have left in a directory. It leaves those of
// running verifications, and those that this user may not remove.
func RemoveAbandonedScratch(dir string) {
	entries, _ := os.ReadDir(dir) // Whoever writes to the directory reports what is wrong with it.
	for _, entry := range entries {
		if !entry.IsDir() || !strings.HasPrefix(entry.Name(), scratchPrefix) {
			continue
		}
		folder := filepath.Join(dir, entry.Name())
		lock := lockAbandoned(filepath.Join(folder, scratchLock))
		if lock != nil {
			_ = removeScratch(folder, lock) // The next call tries again.
		}
	}
}

// lockAbandoned returns nil unless a verification has held the lock, and holds it no more.
func lockAbandoned(path string) *os.File {
	info, err := os.Lstat(path)
	if err != nil || !info.Mode().IsRegular() || info.Size() == 0 {
		return nil
	}
	lock, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return nil
	}
	if osfile.Lock(lock) != nil {
		_ = lock.Close() // It was not written.
		return nil
	}
	return lock
}

// removeScratch removes the lock last, so that a crash leaves a folder that still counts as abandoned.
func removeScratch(folder string, lock *os.File) error {
	entries, err := os.ReadDir(folder)
	for _, entry := range entries {
		if entry.Name() != scratchLock {
			err = errors.Join(err, os.RemoveAll(filepath.Join(folder, entry.Name())))
		}
	}
	err = errors.Join(err, lock.Close())
	if err != nil {
		return err
	}
	return os.RemoveAll(folder)
}

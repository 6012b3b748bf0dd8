//go:build unix

package osfile

import (
	"os"

	"golang.org/x/sys/unix"
)

// Release closes a file that Lock has taken. The lock ends at once, also while a child process
// that is just being started still shares the open file.
func Release(file *os.File) error {
	_ = unix.Flock(int(file.Fd()), unix.LOCK_UN) // If this fails, closing the file still ends the lock.
	return file.Close()
}

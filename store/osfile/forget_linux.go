package osfile

import (
	"os"

	"golang.org/x/sys/unix"
)

// Forget asks the system to drop a synced file from its cache, so that the next read comes from the disk.
func Forget(file *os.File) {
	_ = unix.Fadvise(int(file.Fd()), 0, 0, unix.FADV_DONTNEED) // It is advice, which a file system may decline.
}

package osfile

import "golang.org/x/sys/unix"

// Prefetch asks the system to read some pages of a mapped file in one request, unless it has them cached.
func Prefetch(mapped []byte) {
	_ = unix.Madvise(mapped, unix.MADV_WILLNEED) // Without it each page is read when it is touched.
}

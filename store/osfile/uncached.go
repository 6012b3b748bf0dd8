package osfile

import (
	"errors"
	"os"
	"syscall"
	"time"
	"unsafe"
)

// alignment suits the offsets, lengths and addresses of direct reads on all usual disks.
const alignment = 4096

// Uncached reads a file from the disk, past the system's cache. Where the system or the file system
// cannot do that, it reads as usual. It belongs to one goroutine.
type Uncached struct {
	file   *os.File
	buffer []byte
	waited time.Duration
}

// OpenUncached opens a file for reading.
func OpenUncached(path string) (*Uncached, error) {
	file, err := os.OpenFile(path, os.O_RDONLY|directFlag, 0)
	u := &Uncached{file: file}
	if err == nil {
		// Some file systems refuse only the read.
		_, err = u.ReadAt(make([]byte, 1), alignment)
		if !errors.Is(err, syscall.EINVAL) {
			return u, nil
		}
		_ = file.Close() // It was only read.
	}
	u.file, err = os.Open(path)
	if err != nil {
		return nil, err
	}
	return u, nil
}

// ReadAt implements io.ReaderAt.
func (u *Uncached) ReadAt(p []byte, offset int64) (int, error) {
	skipped := int(offset % alignment)
	blocks := u.aligned((skipped + len(p) + alignment - 1) / alignment * alignment)
	began := time.Now()
	read, err := u.file.ReadAt(blocks, offset-int64(skipped))
	u.waited += time.Since(began)
	copied := copy(p, blocks[min(skipped, read):read])
	if copied == len(p) {
		return copied, nil
	}
	return copied, err
}

func (u *Uncached) aligned(size int) []byte {
	if len(u.buffer) < size {
		room := make([]byte, size+alignment)
		u.buffer = room[-uintptr(unsafe.Pointer(&room[0]))%alignment:]
	}
	return u.buffer[:size]
}

// TakeWaited returns how long reads have waited for the disk since its last call.
func (u *Uncached) TakeWaited() time.Duration {
	waited := u.waited
	u.waited = 0
	return waited
}

// Close closes the file.
func (u *Uncached) Close() error { return u.file.Close() }

// ForgetPath is Forget for a file that is not open. It does nothing if the file cannot be opened.
func ForgetPath(path string) {
	file, err := os.Open(path)
	if err != nil {
		return
	}
	Forget(file)
	_ = file.Close() // It was not written.
}

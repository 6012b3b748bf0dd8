package node

import (
	"runtime"

	"golang.org/x/sys/unix"
)

// preferHugePages asks for huge pages under the next bytes of the heap, which most
// distributions give only on request. The advice outlasts the slice, which is never touched.
func preferHugePages(bytes int64) {
	_ = unix.Madvise(make([]byte, bytes), unix.MADV_HUGEPAGE) // a kernel without them refuses
	runtime.GC()
}

package node

import (
	"os"
	"runtime"

	"github.com/prometheus/procfs"
	"golang.org/x/sys/unix"
)

// preferHugePages asks for huge pages under the next bytes of the heap and under the program,
// which most distributions give only on request. A kernel without them refuses, and nothing is lost.
func preferHugePages(bytes int64) {
	_ = unix.Madvise(make([]byte, bytes), unix.MADV_HUGEPAGE) // outlasts the slice, which is never touched
	runtime.GC()
	collapseProgram()
}

// collapseProgram maps code and constants in huge pages: one request runs through
// more small ones than a processor remembers.
func collapseProgram() {
	self, err := procfs.Self()
	if err != nil {
		return
	}
	program, _ := os.Executable()
	mappings, _ := self.ProcMaps()
	for _, m := range mappings {
		if m.Pathname == program && !m.Perms.Write {
			_, _, _ = unix.Syscall(unix.SYS_MADVISE, m.StartAddr, m.EndAddr-m.StartAddr, unix.MADV_COLLAPSE)
		}
	}
}

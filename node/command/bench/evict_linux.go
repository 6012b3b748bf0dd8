//go:build measure

package bench

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"
	"unsafe"

	"github.com/prometheus/procfs"
	"golang.org/x/sys/unix"

	"coffer/store/osfile"
)

// evictionAttempts allows for pages that the process is using or writing at that moment.
const evictionAttempts = 200

// evict removes one file, which a process has mapped, from the system's cache. It succeeds only once it has
// seen that no page is left. Where the system does not allow that, the error wraps errSkipped.
func evict(ctx context.Context, pid int, path string) error {
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	defer func() { _ = file.Close() }() // It is only read.
	var cached int
	for range evictionAttempts {
		info, err := file.Stat()
		if err != nil {
			return err
		}
		if err := pageOut(pid, info); err != nil {
			return fmt.Errorf("%w: evicting a mapped file takes Linux 5.10 and CAP_SYS_NICE: %w", errSkipped, err)
		}
		osfile.Forget(file) // This drops only the pages that nobody has mapped.
		cached, err = cachedPages(file, int(info.Size()))
		if err != nil || cached == 0 {
			return err
		}
		pause(ctx, 5*time.Millisecond)
	}
	return fmt.Errorf("%w: the system keeps %d pages of %s in memory; --dir must be on a disk", errSkipped, cached, path)
}

// pageOut asks the system to reclaim those pages of a file that a process has mapped.
func pageOut(pid int, file os.FileInfo) error {
	ranges, err := mappedRanges(pid, file)
	if err != nil {
		return err
	}
	process, err := unix.PidfdOpen(pid, 0)
	if err != nil {
		return os.NewSyscallError("pidfd_open", err)
	}
	defer func() { _ = unix.Close(process) }() // It holds no data.
	for _, r := range ranges {
		_, _, errno := unix.Syscall6(unix.SYS_PROCESS_MADVISE, uintptr(process), uintptr(unsafe.Pointer(&r)), 1, unix.MADV_PAGEOUT, 0, 0)
		if errno != 0 {
			return os.NewSyscallError("process_madvise", errno)
		}
	}
	return nil
}

// mappedRanges are the addresses of a file in a process, in pieces, since one system call takes less than 2 GiB.
func mappedRanges(pid int, file os.FileInfo) (ranges []unix.RemoteIovec, err error) {
	const piece = 1 << 30
	process, err := procfs.NewProc(pid)
	if err != nil {
		return nil, err
	}
	mappings, err := process.ProcMaps()
	for _, m := range mappings {
		mapped, err := os.Stat(m.Pathname)
		if err != nil || !os.SameFile(mapped, file) {
			continue
		}
		end := min(m.EndAddr, m.StartAddr+uintptr(file.Size())) // bbolt maps far more than the file has.
		for start := m.StartAddr; start < end; start += piece {
			ranges = append(ranges, unix.RemoteIovec{Base: start, Len: int(min(piece, end-start))})
		}
	}
	return ranges, err
}

// cachedPages counts the pages of a file that are in memory, without reading any.
func cachedPages(file *os.File, size int) (cached int, err error) {
	mapping, err := unix.Mmap(int(file.Fd()), 0, size, unix.PROT_READ, unix.MAP_SHARED)
	if err != nil {
		return 0, os.NewSyscallError("mmap", err)
	}
	defer func() { err = errors.Join(err, unix.Munmap(mapping)) }()
	pages := make([]byte, (size+os.Getpagesize()-1)/os.Getpagesize())
	_, _, errno := unix.Syscall(unix.SYS_MINCORE, uintptr(unsafe.Pointer(&mapping[0])), uintptr(size), uintptr(unsafe.Pointer(&pages[0])))
	if errno != 0 {
		return 0, os.NewSyscallError("mincore", errno)
	}
	for _, page := range pages {
		cached += int(page & 1)
	}
	return cached, nil
}

package bench

import (
	"io/fs"
	"os"
	"syscall"
)

// attributes let a child die with us, and keep Ctrl-C from it.
func attributes() *syscall.SysProcAttr {
	return &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGKILL}
}

// suspend keeps a process from running until resume. One that has ended shows at its next request.
func suspend(process *os.Process) { _ = process.Signal(syscall.SIGSTOP) }

func resume(process *os.Process) { _ = process.Signal(syscall.SIGCONT) }

// allocated is the disk space of a file, which bbolt makes longer than that.
func allocated(info fs.FileInfo) int64 {
	if stat, ok := info.Sys().(*syscall.Stat_t); ok {
		return stat.Blocks * 512
	}
	return info.Size()
}

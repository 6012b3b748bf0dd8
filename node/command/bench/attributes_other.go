//go:build !linux

package bench

import (
	"io/fs"
	"os"
	"syscall"
)

// attributes are none: only Linux lets a child die with us.
func attributes() *syscall.SysProcAttr { return nil }

// suspend and resume do nothing here, since a suspended child would outlive us.
func suspend(*os.Process) {}

func resume(*os.Process) {}

// allocated is the length of a file here, which bbolt raises in steps of up to 16 MiB.
func allocated(info fs.FileInfo) int64 { return info.Size() }

//go:build !linux

package bench

import (
	"io/fs"
	"syscall"
)

// attributes are none: only Linux lets a child die with us.
func attributes() *syscall.SysProcAttr { return nil }

// allocated is the length of a file here, which bbolt raises in steps of up to 16 MiB.
func allocated(info fs.FileInfo) int64 { return info.Size() }

//go:build !linux

package bench

import "syscall"

// attributes are none: only Linux lets a child die with us.
func attributes() *syscall.SysProcAttr { return nil }

//go:build !linux

package osfile

import "os"

// Forget does nothing here. On Linux it drops a synced file from the system's cache.
func Forget(*os.File) {}

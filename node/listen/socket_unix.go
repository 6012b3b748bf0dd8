//go:build unix

package listen

import (
	"net"
	"os"
	"syscall"
)

// listenAlone makes a socket that is never anybody else's, not even before its
// mode is set. The mask is that of the whole process, which makes nothing for
// others anyway.
func listenAlone(path string) (net.Listener, error) {
	defer syscall.Umask(syscall.Umask(0o077))
	return net.Listen("unix", path)
}

// protect leaves a socket to the user that runs the node.
func protect(path string) error { return os.Chmod(path, 0o600) }

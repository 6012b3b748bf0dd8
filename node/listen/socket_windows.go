package listen

import "net"

// On Windows a socket belongs to everybody who may enter the data directory, whose
// permissions are those of the folder above it.

func listenAlone(path string) (net.Listener, error) { return net.Listen("unix", path) }

func protect(string) error { return nil }

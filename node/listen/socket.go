package listen

import (
	"errors"
	"fmt"
	"net"
	"os"
)

// maxSocketPath is how long the path of a socket may be on every system: macOS has
// the least room.
const maxSocketPath = 103

// ListenSocket opens the admin socket for the owner alone. One that a crash
// left behind is in nobody's use: the data directory is locked.
func ListenSocket(path string) (net.Listener, error) {
	if err := os.Remove(path); err != nil && !errors.Is(err, os.ErrNotExist) {
		return nil, fmt.Errorf("remove old admin socket: %w", err)
	}
	if len(path) > maxSocketPath {
		return nil, fmt.Errorf("the path of the admin socket has %d characters, but the limit is %d: choose a shorter --data-dir",
			len(path), maxSocketPath)
	}
	socket, err := listenAlone(path)
	if err != nil {
		return nil, fmt.Errorf("listen on admin socket: %w", err)
	}
	if err := protect(path); err != nil {
		return nil, errors.Join(fmt.Errorf("protect admin socket: %w", err), socket.Close())
	}
	return socket, nil
}

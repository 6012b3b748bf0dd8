package listen

import (
	"context"
	"errors"
	"io"
	"os"
	"sync"
	"time"
)

// watchAfter is how long a request runs before anybody watches for its client to leave. It may be up to twice as long.
const watchAfter = 25 * time.Millisecond

// departure ends the request of a client that has left. net/http would find that out by a goroutine that reads
// during every request. Most requests are answered long before it matters, so this reads only during slow ones.
type departure struct {
	socket io.Reader
	cancel context.CancelFunc // ends the contexts of the connection's requests

	mu       sync.Mutex
	requests uint64 // so far
	running  bool   // the latest is not answered yet
	timed    bool   // a look is scheduled

	turn  sync.Mutex // held while the socket is read
	early []byte     // the byte of the next request that a look has met
}

// watch lasts until the next call of Read.
func (d *departure) watch() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.requests++
	d.running = true
	if !d.timed {
		d.schedule()
	}
}

// schedule needs the lock.
func (d *departure) schedule() {
	request := d.requests
	d.timed = true
	time.AfterFunc(watchAfter, func() { d.look(request) })
}

// look waits for the socket if a request is still running.
func (d *departure) look(request uint64) {
	d.mu.Lock()
	d.timed = false
	isSlow := d.running && d.requests == request
	if d.running && !isSlow {
		d.schedule()
	}
	hasTurn := isSlow && d.turn.TryLock() // Otherwise an earlier look still waits.
	d.mu.Unlock()
	if !hasTurn {
		return
	}
	defer d.turn.Unlock()
	if len(d.early) > 0 {
		return
	}
	d.early = make([]byte, 1)
	n, err := d.socket.Read(d.early)
	d.early = d.early[:n]
	d.mu.Lock()
	defer d.mu.Unlock()
	// A timeout says nothing about the client: net/http sets a past deadline at the end of a request.
	hasLeft := err != nil && !errors.Is(err, os.ErrDeadlineExceeded)
	if hasLeft && d.running { // Otherwise Read meets the error itself.
		d.cancel()
	}
}

// Read reads the socket, beginning with what a look has taken from it.
func (d *departure) Read(p []byte) (int, error) {
	d.mu.Lock()
	d.running = false
	d.mu.Unlock()
	d.turn.Lock()
	defer d.turn.Unlock()
	if len(d.early) == 0 {
		return d.socket.Read(p)
	}
	n := copy(p, d.early)
	d.early = d.early[n:]
	return n, nil
}

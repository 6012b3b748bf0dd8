package listen

import (
	"errors"
	"os"
	"sync"
	"time"
)

// deadline is that of a connection's reads, or of its writes. net/http moves them eight times for each request,
// and hardly any is ever reached. So the socket keeps an earlier deadline, and learns the true one only
// when that has passed. A caller sees the same timeouts as on the socket itself.
type deadline struct {
	arm func(time.Time) error // sets the socket's

	mu     sync.Mutex
	wanted time.Time // zero for none
	armed  time.Time // the socket's, which is never later than wanted while a call is on its way
	calls  int       // on their way
}

func (d *deadline) set(wanted time.Time) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.wanted = wanted
	if d.calls == 0 {
		return nil
	}
	return d.tighten()
}

// tighten moves the socket's deadline if it would come too late. The caller holds the lock.
func (d *deadline) tighten() error {
	if d.wanted.IsZero() || !d.armed.IsZero() && !d.wanted.Before(d.armed) {
		return nil
	}
	d.armed = d.wanted
	return d.arm(d.armed)
}

// begin comes before each call of the socket.
func (d *deadline) begin() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.calls++
	_ = d.tighten() // It fails only on a closed socket, and then the call does.
}

// end comes after it, and reports whether the call has timed out too early and must go on.
func (d *deadline) end(err error) (again bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.calls--
	if err == nil || !errors.Is(err, os.ErrDeadlineExceeded) || d.hasPassed() {
		return false
	}
	d.armed = d.wanted
	_ = d.arm(d.armed) // As in begin.
	return true
}

// hasPassed needs the lock.
func (d *deadline) hasPassed() bool { return !d.wanted.IsZero() && time.Until(d.wanted) <= 0 }

//go:build linux

package rig

import (
	"fmt"
	"io"
	"net"
	"sync"
	"testing"
)

// breakpoints stops a node at a chosen point of the link, such as "before rename". See node/linksteps_rig.go.
type breakpoints struct {
	hits chan hit

	mu      sync.Mutex
	armed   string
	failing string // a point that fails each time
}

// hit is a node whose link waits at a point.
type hit struct {
	pid  int
	conn net.Conn
}

func (h hit) resume() { _ = h.conn.Close() }

// fail resumes the link with an error.
func (h hit) fail(words string) {
	_, _ = io.WriteString(h.conn, words) // The node may be dead.
	h.resume()
}

func newBreakpoints(t *testing.T, socket string) *breakpoints {
	listener, err := net.Listen("unix", socket)
	check(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	b := &breakpoints{hits: make(chan hit, 1)}
	go func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			go b.answer(conn)
		}
	}()
	return b
}

// arm stops the next node that comes to a point.
func (b *breakpoints) arm(point string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.armed = point
}

// failAt lets one point fail from now on, or none.
func (b *breakpoints) failAt(point string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.failing = point
}

func (b *breakpoints) answer(conn net.Conn) {
	h := hit{conn: conn}
	var point string
	_, err := fmt.Fscanf(conn, "%d %q\n", &h.pid, &point)
	b.mu.Lock()
	defer b.mu.Unlock()
	switch {
	case err != nil:
		h.resume()
	case point == b.armed:
		b.armed = ""
		b.hits <- h
	case point == b.failing:
		h.fail("the test refuses this step")
	default:
		h.resume()
	}
}

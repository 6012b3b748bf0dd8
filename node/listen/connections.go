package listen

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"net/http"
	"sync"
	"sync/atomic"

	"coffer/http/api"
	"coffer/store/osfile"
)

// connections is a listener with room for so many clients. When it is full, a
// connection that waits for its client makes place for a new one, first that of an
// address with many; while all are busy, new ones wait.
type connections struct {
	net.Listener
	limit    int
	underWay atomic.Int32 // requests in their handlers

	mu      sync.Mutex
	changed *sync.Cond
	waiting atomic.Bool // for a connection to end, or to have nothing to do
	ended   bool
	open    map[*connection]struct{}
	sources map[string]int // open connections by address
}

// connection is that of one client.
type connection struct {
	net.Conn
	room   *connections
	source string
	busy   atomic.Bool // a whole request has come, and no whole answer has gone
	// streams counts the same for HTTP/2, where half-sent requests beside whole ones
	// keep a connection from ever being idle.
	streams atomic.Int32
}

// LimitConnections leaves half of the descriptors to peers, files and operators. A
// limit of zero is that half.
func LimitConnections(l net.Listener, limit int) *connections {
	half := min(osfile.Limit()/2, 1<<20)
	if limit == 0 || limit > half {
		limit = half
	}
	c := &connections{Listener: l, limit: limit, open: map[*connection]struct{}{}, sources: map[string]int{}}
	c.changed = sync.NewCond(&c.mu)
	return c
}

// Accept returns the next client once there is room.
func (c *connections) Accept() (net.Conn, error) {
	accepted, err := c.Listener.Accept()
	if err != nil {
		return nil, err
	}
	address, _, _ := net.SplitHostPort(accepted.RemoteAddr().String())
	client := &connection{Conn: newLazyConn(accepted), room: c, source: api.SourceOf(address)}
	if !c.admit(client) {
		return nil, errors.Join(net.ErrClosed, accepted.Close())
	}
	return client, nil
}

// admit waits until there is room. It returns false when the listener is closed.
func (c *connections) admit(client *connection) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	defer c.waiting.Store(false)
	for len(c.open) >= c.limit && !c.ended {
		c.waiting.Store(true)
		if slow := c.leastMissed(); slow != nil {
			c.remove(slow)
			_ = slow.Conn.Close() // nothing is done for it yet
			continue
		}
		c.changed.Wait()
	}
	c.open[client] = struct{}{}
	c.sources[client.source]++
	return !c.ended
}

// looksAt bounds how many connections are compared before one is closed.
const looksAt = 32

// leastMissed returns a connection that is not busy, of the address that has most
// among some taken at random, and nil when all are busy.
func (c *connections) leastMissed() (found *connection) {
	looked := 0
	for client := range c.open { // in random order
		if client.busy.Load() || client.streams.Load() > 0 {
			continue
		}
		if found == nil || c.sources[client.source] > c.sources[found.source] {
			found = client
		}
		if looked++; looked == looksAt {
			break
		}
	}
	return found
}

// remove forgets a connection. The caller holds the lock.
func (c *connections) remove(client *connection) {
	if _, there := c.open[client]; !there {
		return
	}
	delete(c.open, client)
	if c.sources[client.source]--; c.sources[client.source] == 0 {
		delete(c.sources, client.source)
	}
	c.changed.Signal()
}

func (c *connection) Read(p []byte) (int, error) {
	c.room.endStage()
	defer c.room.endStage()
	return c.Conn.Read(p)
}

func (c *connection) Write(p []byte) (int, error) {
	c.room.endStage()
	return c.Conn.Write(p)
}

// CloseWrite lets net/http end a response to a request that it has not read to its end, without a reset.
func (c *connection) CloseWrite() error { return closeWrite(c.Conn) }

// Close makes room for the next client.
func (c *connection) Close() error {
	c.room.mu.Lock()
	c.room.remove(c)
	c.room.mu.Unlock()
	return c.Conn.Close()
}

// Close takes no more clients. Those that are there stay.
func (c *connections) Close() error {
	c.mu.Lock()
	c.ended = true
	c.changed.Broadcast()
	c.mu.Unlock()
	return c.Listener.Close()
}

// connectionKey is the context key of the connection of a request.
type connectionKey struct{}

// Name puts a connection into the context of its requests, for http.Server.ConnContext.
func (c *connections) Name(ctx context.Context, conn net.Conn) context.Context {
	return context.WithValue(ctx, connectionKey{}, connectionOf(conn))
}

func connectionOf(conn net.Conn) *connection {
	if encrypted, ok := conn.(*tls.Conn); ok {
		conn = encrypted.NetConn()
	}
	client, _ := conn.(*connection)
	return client
}

// Watch notes when a connection has nothing to do, for http.Server.ConnState.
func (c *connections) Watch(conn net.Conn, state http.ConnState) {
	client := connectionOf(conn)
	if client == nil || state != http.StateIdle {
		return
	}
	client.busy.Store(false)
	c.wake()
}

// wake tells who waits for room that a connection may have nothing to do.
func (c *connections) wake() {
	if c.waiting.Load() {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.changed.Signal()
	}
}

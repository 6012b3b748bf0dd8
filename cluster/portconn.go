package cluster

import (
	"crypto/tls"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"time"
)

// portConn is a connection of the port.
type portConn struct {
	net.Conn
	port     *Port
	peer     string // node id, empty while it joins
	protocol string
	accepted bool
	age      *time.Timer
}

// needs is the standing that the peer must have for this connection to stay.
func (c *portConn) needs() standing {
	if !c.accepted {
		return isMember
	}
	return standingFor(c.protocol)
}

// Read fails when an accepted connection has been silent for too long.
func (c *portConn) Read(b []byte) (int, error) {
	if !c.accepted {
		return c.Conn.Read(b)
	}
	idle := connIdle
	if c.protocol == protocolSnapshot { // its sender has everything at hand
		idle = snapshotIdle
	}
	if err := c.Conn.SetReadDeadline(time.Now().Add(idle)); err != nil {
		return 0, err
	}
	return c.Conn.Read(b)
}

// distrusted says why the port does not believe the peer's certificate any more.
func (c *portConn) distrusted() error {
	secure, ok := c.Conn.(*tls.Conn)
	if !ok || c.peer == "" {
		return nil
	}
	_, err := c.port.credentials.Load().verify(secure.ConnectionState().PeerCertificates, time.Now())
	return err
}

// dismiss closes the connection of a removed node. Calls get a moment to be answered: one may be the question that
// removed it.
func (c *portConn) dismiss() {
	if c.protocol != protocolCall {
		c.Close()
		return
	}
	c.port.mu.Lock()
	defer c.port.mu.Unlock()
	c.age.Reset(dismissGrace)
}

// Close closes the connection at once; TLS would first wait for its peer to take a farewell.
func (c *portConn) Close() error {
	c.age.Stop()
	c.port.mu.Lock()
	delete(c.port.open, c)
	c.port.mu.Unlock()
	if secure, ok := c.Conn.(*tls.Conn); ok {
		return secure.NetConn().Close()
	}
	return c.Conn.Close()
}

// keep registers a connection, within the limits.
func (p *Port) keep(conn net.Conn, peer, protocol string, accepted bool) (*portConn, error) {
	kept := &portConn{Conn: conn, port: p, peer: peer, protocol: protocol, accepted: accepted}
	p.mu.Lock()
	err := p.full(kept)
	if err == nil {
		kept.age = time.AfterFunc(connAge-rand.N(connAge/8), func() { kept.Close() })
		p.open[kept] = struct{}{}
	}
	p.mu.Unlock()
	if err != nil {
		return nil, errors.Join(err, conn.Close())
	}
	return kept, p.stillKnown(kept)
}

// full says why there is no room for a connection. The caller holds the lock.
func (p *Port) full(wanted *portConn) error {
	count, joining, sameSource := 0, 0, 0
	for other := range p.open {
		if other.accepted && other.peer == wanted.peer {
			count++
		}
		if other.peer == "" {
			joining++
		}
		if other.peer == "" && SourceOf(other.RemoteAddr()) == SourceOf(wanted.RemoteAddr()) {
			sameSource++
		}
	}
	switch {
	case p.ended():
		return net.ErrClosed
	case wanted.peer == "" && (joining >= connsJoining || sameSource >= joinsPerSource):
		return fmt.Errorf("%d nodes join at once, %d of them from there", joining, sameSource)
	case wanted.peer != "" && wanted.accepted && (count >= connsPerPeer || len(p.open)-joining >= connsInAll):
		return fmt.Errorf("%d connections are open, %d of them from node %q", len(p.open)-joining, count, wanted.peer)
	}
	return nil
}

// stillKnown closes a connection whose node became unknown before recheck or Rotate could see it.
func (p *Port) stillKnown(conn *portConn) error {
	if err := conn.distrusted(); err != nil { // the credentials were changed meanwhile
		return errors.Join(err, conn.Close())
	}
	a := p.authorizer.Load()
	if a == nil || conn.peer == "" {
		return nil
	}
	if err := a.check(conn.peer, conn.needs()); err != nil {
		return errors.Join(fmt.Errorf("node %s: %w", conn.peer, err), conn.Close())
	}
	return nil
}

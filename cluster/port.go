package cluster

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"sync"
	"sync/atomic"
	"time"
)

// The protocols of the cluster port, told apart by ALPN.
const (
	protocolRaft     = "coffer-raft/1"
	protocolCall     = "coffer-rpc/1"
	protocolSnapshot = "coffer-snap/1"
	protocolJoin     = "coffer-join/1"
)

const (
	handshakeLimit = 5 * time.Second
	connAge        = time.Hour        // longest life of a connection, so that renewed certificates take effect
	connIdle       = 2 * time.Minute  // longest silence of a peer on an accepted connection
	snapshotIdle   = 10 * time.Second // and on one that brings a snapshot: raft votes for nobody while it reads one
	dismissGrace   = time.Second
	connsPerPeer   = 16
	connsInAll     = 128 // of peers
	connsJoining   = 8   // of nodes that join, beside those
	joinsPerSource = 2   // of those
)

// PortConfig describes the cluster port.
type PortConfig struct {
	Listener    net.Listener // bound TCP listener; the port owns it
	Advertise   string       // host:port under which peers reach it; the listener's address if empty
	Credentials *Credentials // shown and believed until Rotate
	// Join admits a node that has a token instead of a certificate. It looks at the token before it says anything about the
	// node, and refuses a removed one. Optional: without it nobody can join here.
	Join func(ctx context.Context, request JoinRequest) (JoinReply, error)
	// Dial opens the connection below TLS to a node; optional, TCP by default.
	Dial   func(ctx context.Context, nodeID, address string) (net.Conn, error)
	Logger *slog.Logger // optional
}

// Port is the one listener for everything between nodes: mutual TLS 1.3 with the cluster's own authority.
// It is the Stream of a node with peers. Peers are known by the node id in their certificate, never by address.
type Port struct {
	cfg         PortConfig
	credentials atomic.Pointer[Credentials]
	authorizer  atomic.Pointer[peerAuthorizer] // set once a cluster uses the port
	streams     chan *portConn                 // accepted for raft
	calls       chan *portConn                 // accepted for calls
	handshakes  handshakes
	refused     refusals
	book        addressBook
	closed      chan struct{}
	ending      sync.Once
	serving     sync.WaitGroup

	mu   sync.Mutex
	open map[*portConn]struct{}
}

// Listen opens the port on a bound listener. Connections are accepted from now on and served once a cluster uses it.
func Listen(cfg PortConfig) (*Port, error) {
	if cfg.Listener == nil || cfg.Credentials == nil {
		return nil, errors.New("open cluster port: listener or credentials are missing")
	}
	if cfg.Advertise == "" {
		cfg.Advertise = cfg.Listener.Addr().String()
	}
	if cfg.Logger == nil {
		cfg.Logger = slog.New(slog.DiscardHandler)
	}
	if cfg.Dial == nil {
		cfg.Dial = dialTCP
	}
	p := &Port{
		cfg: cfg, streams: make(chan *portConn), calls: make(chan *portConn),
		closed: make(chan struct{}), open: map[*portConn]struct{}{},
	}
	p.credentials.Store(cfg.Credentials)
	p.serving.Go(p.listen)
	return p, nil
}

// Rotate makes the port use other credentials of the same node for every new connection. It closes connections with nodes
// whose certificate they do not believe any more.
func (p *Port) Rotate(credentials *Credentials) error {
	old := p.credentials.Load()
	if credentials.clusterID != old.clusterID || credentials.nodeID != old.nodeID {
		return fmt.Errorf("the new certificate is not for this node: it names node %q of cluster %q", credentials.nodeID, credentials.clusterID)
	}
	p.credentials.Store(credentials)
	for _, conn := range p.connections() {
		if conn.distrusted() != nil {
			conn.dismiss()
		}
	}
	return nil
}

// names says whether the certificate in use is that of a node.
func (p *Port) names(clusterID, nodeID string) bool {
	c := p.credentials.Load()
	return c.clusterID == clusterID && c.nodeID == nodeID
}

// Expiry returns when the certificate in use ends.
func (p *Port) Expiry() time.Time { return p.credentials.Load().Expiry() }

// Accept returns the next connection of a peer's raft.
func (p *Port) Accept() (net.Conn, error) {
	conn, err := p.accept(p.streams)
	if err != nil {
		return nil, err
	}
	return conn, nil
}

// acceptCall returns the next connection for calls.
func (p *Port) acceptCall() (*portConn, error) { return p.accept(p.calls) }

func (p *Port) accept(from chan *portConn) (*portConn, error) {
	select {
	case conn := <-from:
		return conn, nil
	case <-p.closed:
		return nil, net.ErrClosed
	}
}

// Addr returns the advertised address.
func (p *Port) Addr() net.Addr { return address(p.cfg.Advertise) }

// Close ends Accept and every connection, without waiting for anybody.
func (p *Port) Close() error {
	var err error
	p.ending.Do(func() {
		close(p.closed)
		err = p.cfg.Listener.Close()
		for _, conn := range p.connections() {
			conn.Close() // its peer sees the same in any case
		}
	})
	p.serving.Wait()
	return err
}

func (p *Port) connections() []*portConn {
	p.mu.Lock()
	defer p.mu.Unlock()
	all := make([]*portConn, 0, len(p.open))
	for conn := range p.open {
		all = append(all, conn)
	}
	return all
}

// attach gives the port its authorizer, which decides for nodes that are connected already, too.
func (p *Port) attach(a *peerAuthorizer) {
	p.authorizer.Store(a)
	p.recheck()
}

// recheck closes the connections of nodes that are no members any more.
func (p *Port) recheck() {
	a := p.authorizer.Load()
	if a == nil {
		return
	}
	a.forgetConfirmed()
	for _, conn := range p.connections() {
		if conn.peer != "" && a.check(conn.peer, conn.needs()) != nil {
			conn.dismiss()
		}
	}
}

// cut closes every connection with one node.
func (p *Port) cut(nodeID string) {
	for _, conn := range p.connections() {
		if conn.peer == nodeID {
			conn.dismiss()
		}
	}
}

func (p *Port) ended() bool {
	select {
	case <-p.closed:
		return true
	default:
		return false
	}
}

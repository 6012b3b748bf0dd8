package cluster

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"strings"
	"time"

	"github.com/hashicorp/raft"
)

// Dial opens a raft connection to a target made by nameTarget.
func (p *Port) Dial(target raft.ServerAddress, timeout time.Duration) (net.Conn, error) {
	return p.dialTarget(protocolRaft, target, timeout)
}

func (p *Port) dialTarget(protocol string, target raft.ServerAddress, timeout time.Duration) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(context.Background(), min(timeout, handshakeLimit))
	defer cancel()
	nodeID, address := splitTarget(target)
	return p.dial(ctx, protocol, nodeID, address)
}

// nameTarget joins a peer's id to its address: an address may be used again by another node.
func nameTarget(id raft.ServerID, address raft.ServerAddress) raft.ServerAddress {
	return raft.ServerAddress(id) + "\x00" + address
}

func splitTarget(target raft.ServerAddress) (nodeID, address string) {
	nodeID, address, _ = strings.Cut(string(target), "\x00")
	return nodeID, address
}

// dial connects to a node, which must prove its id. Without an id it takes any member.
func (p *Port) dial(ctx context.Context, protocol, nodeID, address string) (net.Conn, error) {
	if !p.beginDial() {
		return nil, fmt.Errorf("dial node %s: %w", nodeID, net.ErrClosed)
	}
	defer p.serving.Done()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer p.untilClosed(cancel)()
	if a := p.authorizer.Load(); a != nil && nodeID != "" {
		if err := a.check(nodeID, isMember); err != nil {
			return nil, fmt.Errorf("dial node %s: %w", nodeID, err)
		}
	}
	now := p.book.find(nodeID, address).Address
	conn, err := p.dialAt(ctx, protocol, nodeID, now)
	if err != nil && now != address {
		p.book.forget(nodeID) // the next attempt goes where the membership says
	}
	return conn, err
}

// beginDial makes Close wait for a dial, which asks the state about its peer. The state is closed after the port.
func (p *Port) beginDial() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.ended() {
		return false
	}
	p.serving.Add(1)
	return true
}

func (p *Port) dialAt(ctx context.Context, protocol, nodeID, address string) (net.Conn, error) {
	raw, err := p.cfg.Dial(ctx, nodeID, address)
	if err != nil {
		return nil, fmt.Errorf("dial node %s: %w", nodeID, err)
	}
	mine, proven := p.credentials.Load(), nodeID
	conn := tls.Client(raw, &tls.Config{
		MinVersion: tls.VersionTLS13, NextProtos: []string{protocol}, Certificates: []tls.Certificate{mine.own},
		InsecureSkipVerify: true, // VerifyConnection does it, for an id instead of a host name
		VerifyConnection: func(state tls.ConnectionState) error {
			found, err := mine.verify(state.PeerCertificates, time.Now())
			if err == nil && nodeID != "" && found != nodeID {
				err = fmt.Errorf("a different node, %q, responds at this address", found)
			}
			proven = found
			if err == nil && state.NegotiatedProtocol != protocol {
				err = fmt.Errorf("peer does not speak %s", protocol)
			}
			return err
		},
	})
	if err := conn.HandshakeContext(ctx); err != nil {
		return nil, errors.Join(fmt.Errorf("dial node %s at %s: %w", nodeID, address, err), raw.Close())
	}
	return p.keep(conn, proven, protocol, false)
}

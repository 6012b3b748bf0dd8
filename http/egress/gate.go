package egress

import (
	"context"
	"errors"
	"net"
)

// ErrRehearsal is what every way out of a rehearsal returns.
var ErrRehearsal = errors.New("this node is a rehearsal, which calls nobody and writes only to its data directory")

// Gate is the one guard of all ways out of a node: calls, mails, peers, and directories that it
// shares with other nodes. The zero value is open.
type Gate struct {
	Rehearsal bool // which shuts it
}

// Check returns why nothing may leave, and nil while the gate is open.
func (g Gate) Check() error {
	if g.Rehearsal {
		return ErrRehearsal
	}
	return nil
}

// DialContext connects to a server that the operator has named, for protocols other than HTTP.
// Behind a shut gate it does not even look the name up.
func (g Gate) DialContext(ctx context.Context, network, address string) (net.Conn, error) {
	if err := g.Check(); err != nil {
		return nil, err
	}
	return new(net.Dialer).DialContext(ctx, network, address)
}

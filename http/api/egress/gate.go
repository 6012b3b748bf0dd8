package egress

import (
	"context"
	"errors"
	"net"
)

// ErrRehearsal is what every way out of a rehearsal returns.
var ErrRehearsal = errors.New("this node is a test restore, so it makes no outgoing calls and writes only to its data directory")

// Why a node that is no rehearsal holds a call back.
var (
	ErrHistoryLost = errors.New("this cluster's data was rolled back to an older state, so it makes no outgoing calls until it is recovered")
	ErrSuperseded  = errors.New("another site has taken over in a failover, so this site makes no outgoing calls")
	ErrUnshipped   = errors.New("outgoing calls are delayed until the offsite store has the writes that caused them")
)

// Gate is the one guard of all ways out of a node: calls, mails, peers, and directories that it
// shares with other nodes. The zero value is open.
type Gate struct {
	Rehearsal bool // which shuts it

	// Admit is asked before each call through an open gate, and may wait or refuse. It may be nil.
	Admit func(context.Context) error
}

// Pass returns nil once a call may leave, and otherwise why it must not.
func (g Gate) Pass(ctx context.Context) error {
	err := g.Check()
	if err != nil || g.Admit == nil {
		return err
	}
	return g.Admit(ctx)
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
	if err := g.Pass(ctx); err != nil {
		return nil, err
	}
	return new(net.Dialer).DialContext(ctx, network, address)
}

package membership

import (
	"context"

	"coffer/cluster"
	"coffer/fsm"
)

// requester is whoever asks through the admin socket.
type requester struct {
	context.Context
	origin fsm.Origin
}

// requesterOf takes the origin of a request, which can be asked for once.
func requesterOf(c fsm.Caller) requester { return requester{c, c.Origin()} }

// Origin is that of the request itself, so a repeated request is recognized. It serves for one command.
func (a requester) Origin() fsm.Origin { return a.origin }

// Settled implements fsm.Caller.
func (requester) Settled(fsm.Outcome) {}

// name is who the operator claims to be, and the user that the system says they
// are.
func (a requester) name() string { return fsm.Signature(a.origin.Actor) }

// clusterContext is the context with the operator who asks, for the cluster.
func (a requester) clusterContext() context.Context {
	return cluster.WithRequester(a, cluster.Requester{Name: a.origin.Actor.ID, User: a.origin.Actor.From})
}

// caller is the requester as the caller of one more command.
func (a requester) caller() fsm.Caller {
	return fsm.NewCaller(a.Context, a.origin)
}

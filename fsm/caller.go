package fsm

import "context"

// NewCaller returns a caller for one command that no HTTP request carries. It gives the origin
// a new request id, so each command needs a caller of its own.
func NewCaller(ctx context.Context, origin Origin) Caller {
	origin.RequestID = NewRequestID()
	return plainCaller{ctx, origin}
}

// AsNode returns a caller for one command that a node submits on its own behalf.
func AsNode(ctx context.Context, nodeID string) Caller {
	return NewCaller(ctx, Origin{Actor: Actor{Kind: Node, ID: nodeID}})
}

type plainCaller struct {
	context.Context
	origin Origin
}

func (c plainCaller) Origin() Origin { return c.origin }

func (plainCaller) Settled(Outcome) {}

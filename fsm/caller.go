package fsm

import "context"

// NewCaller returns a Caller for a command that does not come from an HTTP request. It puts a new request id into the
// origin. Use each Caller for one command only, because a second command with the same id would count as a retry.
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

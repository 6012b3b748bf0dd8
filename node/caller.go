package node

import (
	"context"
	"net"

	"coffer/fsm"
)

// actor is this node as one who acts.
func (n *Node) actor() fsm.Actor { return fsm.Actor{Kind: fsm.Node, ID: n.dir.Identity.NodeID} }

// self is this node as a caller, with a request id of its own.
func (n *Node) self(ctx context.Context) fsm.Caller {
	return fsm.AsNode(ctx, n.dir.Identity.NodeID)
}

type userKey struct{}

// withUser notes who has opened a connection to the admin socket, as the system
// says: the name that comes with a request is a claim.
func withUser(ctx context.Context, conn net.Conn) context.Context {
	local, ok := conn.(*net.UnixConn)
	if !ok {
		return ctx
	}
	raw, err := local.SyscallConn()
	if err != nil {
		return ctx // the connection is closed
	}
	var who peer
	controlled := raw.Control(func(fd uintptr) { who, err = peerUser(int(fd)) })
	if controlled != nil || err != nil {
		return ctx
	}
	return context.WithValue(ctx, userKey{}, who)
}

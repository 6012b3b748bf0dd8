package membership

import (
	"cmp"

	"coffer/cluster"
	"coffer/fsm"
	"coffer/store"
)

// Register tells package cluster what the state knows of members, and words the requests that change it.
type Register struct {
	NodeID string
	Latest func() *store.View
}

// RequestOf encodes a request that package cluster puts into the log itself.
func RequestOf(actor fsm.Actor, command string, payload []byte) []byte {
	return store.Encode(&fsm.Request{
		Command:   command,
		Actor:     actor,
		RequestID: fsm.NewRequestID(),
		Payload:   payload,
	})
}

// RemovalRequest is the request that makes a removed id stay away, of the operator who
// wants it or of this node.
func (r Register) RemovalRequest(nodeID string, by cluster.Requester) []byte {
	actor := fsm.Actor{Kind: fsm.Node, ID: r.NodeID}
	if by.Name != "" {
		actor = r.operatorOf(by)
	}
	return RequestOf(actor, fsm.RemoveMember.Name, store.Encode(&fsm.Removal{Node: nodeID}))
}

// RefusalRequest is the request that puts on record what a node without a vote has
// wanted of the membership.
func (r Register) RefusalRequest(what string, by cluster.Requester) []byte {
	actor := r.operatorOf(by)
	actor.NoVote = true
	return RequestOf(actor, fsm.RecordAction.Name, store.Encode(&fsm.Note{Action: "membership", About: what}))
}

// operatorOf is an operator who has asked for a change of the membership, here or at
// another node.
func (r Register) operatorOf(by cluster.Requester) fsm.Actor {
	return fsm.Actor{Kind: fsm.Operator, ID: by.Name, From: by.User, Node: cmp.Or(by.Node, r.NodeID)}
}

// Removed tells whether an id was removed.
func (r Register) Removed(nodeID string) bool {
	v := r.Latest()
	defer v.Close()
	return fsm.Removed(v, nodeID)
}

// Admitted tells whether an id was let in and not removed. A state that knows no
// member, such as that of a node that has just joined, takes everybody's word.
func (r Register) Admitted(nodeID string) bool {
	v := r.Latest()
	defer v.Close()
	m, known := fsm.MemberOf(v, nodeID)
	return known && m.Removed == 0 || len(fsm.Members(v)) == 0
}

package node

import (
	"context"
	"time"

	"coffer/fsm"
	"coffer/http/admin"
)

// These methods offer package membership to the admin API.

// Peers asks every member how it is.
func (n *Node) Peers(ctx context.Context) admin.Members { return n.members.Peers(ctx) }

// Change carries out a change of the membership, and returns the index of the new one.
func (n *Node) Change(caller fsm.Caller, c admin.MemberChange) (index uint64, err error) {
	index, err = n.members.Change(caller, c)
	return index, apiError(err)
}

// Transfer lets another voter lead.
func (n *Node) Transfer(caller fsm.Caller, nodeID string) error {
	return apiError(n.members.Transfer(caller, nodeID))
}

// NewToken makes a token that lets one node join within a lifetime.
func (n *Node) NewToken(caller fsm.Caller, nodeID string, lifetime time.Duration) (string, error) {
	return n.members.NewToken(caller, nodeID, lifetime)
}

// Finalize puts a state-machine version in force permanently, if every member can run it.
func (n *Node) Finalize(caller fsm.Caller, version uint32) error {
	return n.members.Finalize(caller, version)
}

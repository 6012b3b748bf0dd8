package node

import (
	"coffer/fsm"
	"coffer/http/admin"
	"coffer/node/membership"
)

// members adapts membership.Manager for the admin API, and converts its errors to those of that API.
type members struct{ *membership.Manager }

// Change changes the cluster's membership, and returns the log index of the new membership.
func (m members) Change(caller fsm.Caller, c admin.MemberChange) (index uint64, err error) {
	index, err = m.Manager.Change(caller, c)
	return index, apiError(err)
}

// Transfer transfers the leadership to another voter.
func (m members) Transfer(caller fsm.Caller, nodeID string) error {
	return apiError(m.Manager.Transfer(caller, nodeID))
}

package node

import (
	"coffer/fsm"
	"coffer/http/admin"
	"coffer/node/membership"
)

// members offers package membership to the admin API, with the errors of that API.
type members struct{ *membership.Manager }

// Change carries out a change of the membership, and returns the index of the new one.
func (m members) Change(caller fsm.Caller, c admin.MemberChange) (index uint64, err error) {
	index, err = m.Manager.Change(caller, c)
	return index, apiError(err)
}

// Transfer lets another voter lead.
func (m members) Transfer(caller fsm.Caller, nodeID string) error {
	return apiError(m.Manager.Transfer(caller, nodeID))
}

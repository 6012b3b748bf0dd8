package node

import (
	"sync/atomic"

	"coffer/fsm"
	"coffer/fsm/modules"
	"coffer/node/upgrade"
)

// legacyRequests returns a function that reports whether the state still remembers a request of release 8e3049b under an id.
// Once the last such request has expired, the function returns false without reading the state.
func (n *Node) legacyRequests() func(id func() fsm.RequestID) bool {
	var none atomic.Bool
	return func(id func() fsm.RequestID) bool {
		if none.Load() {
			return false
		}
		v := n.db.Latest()
		defer v.Close()
		retention := modules.Retention(v)
		if fsm.Remembers(v, upgrade.LastRequest, retention) {
			return fsm.Remembers(v, id(), retention)
		}
		if _, founded := fsm.ClusterOf(v); founded { // Before founding, a state with such requests may still arrive.
			none.Store(true)
		}
		return false
	}
}

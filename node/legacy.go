package node

import (
	"sync/atomic"

	"coffer/fsm"
	"coffer/fsm/modules"
	"coffer/node/upgrade"
)

// legacyRequests returns a function that tells whether a request of release 8e3049b is
// remembered under an id. Once the last of them is forgotten it reads no state any more.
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
		if _, founded := fsm.ClusterOf(v); founded { // else the state is still to come
			none.Store(true)
		}
		return false
	}
}

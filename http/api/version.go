package api

import (
	"coffer/fsm"
	"coffer/store"
)

// NotFinalized is the error message that every API returns for a feature whose state-machine version is not in force yet.
const NotFinalized = "This is not available until an operator completes the upgrade with: coffer cluster finalize-upgrade"

// checkVersion refuses a route that needs a later state-machine version than the one in force. The version never decreases,
// so the mux caches it, and the state is read only until the needed version has been seen once.
func (c *Call) checkVersion() *Problem {
	needed := c.target.Spec.Version
	if needed <= max(c.mux.version.Load(), fsm.FirstVersion) {
		return nil
	}
	err := c.mux.options.Reader.Read(c, fsm.Linearizable, func(v *store.View) error {
		version := store.VersionOf(v)
		if version < needed {
			return fsm.ErrNotFinalized.With(fsm.Number("version", int64(needed)))
		}
		c.mux.version.Store(version)
		return nil
	})
	if err != nil {
		return ProblemOf(err, false)
	}
	return nil
}

package api

import (
	"coffer/fsm"
	"coffer/store"
)

// NotFinalized is what every API says of a feature whose version is not in force yet.
const NotFinalized = "This is not available until an operator completes the upgrade with: coffer cluster finalize-upgrade"

// checkVersion refuses a route that needs a later version of the state machine. A version
// only rises, so the state is read only until the needed one has been seen once.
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

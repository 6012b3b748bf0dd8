package site

import (
	"context"

	"coffer/fsm"
)

// legacyAwaitOffsiteVersion reports whether the state can use an offsite store before the context ends. Before version 3 it
// could not. Newer data is shipped even while it is not served, so that the store gets the old release's last writes.
func (s *Site) legacyAwaitOffsiteVersion(ctx context.Context) bool {
	for s.config.Machine.Version() < fsm.OffsiteVersion {
		if !pauseFor(ctx, pollInterval) {
			return false
		}
	}
	return true
}

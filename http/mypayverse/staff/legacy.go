package staff

import (
	"coffer/fsm/settings"
	"coffer/store"
)

// legacySendsUnclaimedTokensAlone reports whether one administrator could pay out unclaimed tokens within the customer's
// limits. Before version 7, that was so below guard level 5.
func legacySendsUnclaimedTokensAlone(r store.Reader) bool { return settings.WasBelowLevel(r, 5) }

package member

import (
	"coffer/fsm/settings"
	"coffer/store"
)

// legacyOnlyAdminAppointsAlone reports whether the only administrator could give staff roles in production too, even to
// accounts of their own. Before version 7, that was so below guard level 6.
func legacyOnlyAdminAppointsAlone(r store.Reader) bool { return settings.WasBelowLevel(r, 6) }

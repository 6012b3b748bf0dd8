package membership

import (
	"coffer/fsm/settings"
	"coffer/store"
)

// legacyAdmitsWithoutKey reports whether the admission of a node that is not planned leaves its key out. That was so
// before version 5.
func legacyAdmitsWithoutKey(r store.Reader) bool { return store.VersionOf(r) < 5 }

// legacyDemotesAlone reports whether one operator could leave a single voter despite dual control. Before version 7, that
// was so below guard level 5.
func legacyDemotesAlone(r store.Reader) bool { return settings.WasBelowLevel(r, 5) }

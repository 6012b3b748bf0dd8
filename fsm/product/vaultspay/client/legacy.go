package client

import (
	"coffer/fsm/settings"
	"coffer/store"
)

// legacyCredentialActsAlone reports whether one credential could create money and send it away, with credentials that it had
// issued itself. Before version 7, that was so below guard level 6.
func legacyCredentialActsAlone(r store.Reader) bool { return settings.WasBelowLevel(r, 6) }

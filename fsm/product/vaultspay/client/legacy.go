package client

import (
	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/store"
)

// legacyHidesStaffActs reports whether what people did by hand with a credential did not count as an action of staff. That
// was so before version 6.
func legacyHidesStaffActs(ctx *fsm.Context) bool { return ctx.Version < 6 }

// legacyCredentialActsAlone reports whether one credential could create money and send it away, with credentials that it had
// issued itself. Before version 7, that was so below guard level 6.
func legacyCredentialActsAlone(r store.Reader) bool { return settings.WasBelowLevel(r, 6) }

package http

import (
	"coffer/fsm/settings"
	"coffer/store"
)

// legacyTakesNullAmounts reports whether a request with the amount null refunded or captured the full amount. Before
// version 7, that was so below guard level 6.
func legacyTakesNullAmounts(v *store.View) bool { return settings.WasBelowLevel(v, 6) }

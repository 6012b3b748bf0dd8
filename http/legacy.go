package http

import (
	"coffer/fsm/settings"
	"coffer/store"
)

// legacyTakesNullAmounts reports whether a request with the amount null refunded or captured the full amount. Before
// version 7, that was so below guard level 6.
func legacyTakesNullAmounts(v *store.View) bool { return settings.WasBelowLevel(v, 6) }

// legacyIgnoresUnknownFields reports whether a request that moves money or makes a credential passes with an unknown field.
// That was so before version 7.
func legacyIgnoresUnknownFields(v *store.View) bool { return store.VersionOf(v) < 7 }

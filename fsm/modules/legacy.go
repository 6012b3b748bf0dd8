package modules

import (
	"coffer/fsm/settings"
	"coffer/store"
)

// legacyIssuesFromAnyKey reports whether deposit addresses come from a key of any depth. Before version 7, that was so with
// VIRTUOZ_REQUIRE_ACCOUNT_KEY off.
func legacyIssuesFromAnyKey(r store.Reader) bool {
	return settings.WasOff(r, settings.LegacyRequireAccountKey)
}

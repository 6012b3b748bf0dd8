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

// legacyExpectsNoStatements reports whether no statement is ever overdue, neither for a line nor for a payout. That was so
// before version 3.
func legacyExpectsNoStatements(r store.Reader) bool { return store.VersionOf(r) < 3 }

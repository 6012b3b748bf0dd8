package bankimport

import (
	"coffer/fsm/settings"
	"coffer/store"
)

// legacyImportsAlone reports whether one operator could import a file despite dual control. Before version 7, that was so with
// COFFER_DUAL_CONTROL_STRICT off.
func legacyImportsAlone(r store.Reader) bool {
	return settings.WasOff(r, settings.LegacyStrictDualControl)
}

// legacyApprovesWithoutPlan reports whether two operators agreed only on a file, and not on what it would book. Before version 7,
// that was so below guard level 5.
func legacyApprovesWithoutPlan(r store.Reader) bool { return settings.WasBelowLevel(r, 5) }

// legacyIgnoresPostedDeposits reports whether a credit was booked although a transaction without a line may have booked the same
// deposit. Before version 7, that was so below guard level 6.
func legacyIgnoresPostedDeposits(r store.Reader) bool { return settings.WasBelowLevel(r, 6) }

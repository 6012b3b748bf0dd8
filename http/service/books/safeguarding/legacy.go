package safeguarding

import (
	"coffer/fsm"
	"coffer/store"
)

// legacyMayLackLines reports whether the books may have bookings from statements whose lines were never stored. Imports stored
// no lines before version 2, so that stays true of a ledger which began before it.
func legacyMayLackLines(r store.Reader) bool { return fsm.BeganAt(r) < 2 }

package link

import (
	"coffer/fsm/settings"
	"coffer/store"
)

// legacyAcceptsAnyPlan reports whether a file that two people had accepted was imported even if its effects had changed
// since. Before version 7, that was so below guard level 5.
func legacyAcceptsAnyPlan(r store.Reader) bool { return settings.WasBelowLevel(r, 5) }

// legacyUploadsUnchecked reports whether a batch left without another look at what stops its payouts. That was so before the
// version that added Recheck.
func legacyUploadsUnchecked(r store.Reader) bool { return store.VersionOf(r) < Recheck.Since }

// legacyHidesCopies reports whether nothing recorded that somebody wrote out the file of a batch. That was so before version
// 5, so a batch of such a version never counts as sent once.
func legacyHidesCopies(version uint32) bool { return version < 5 }

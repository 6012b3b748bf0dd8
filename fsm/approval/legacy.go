package approval

import (
	"coffer/fsm/settings"
	"coffer/store"
)

// LegacyLacksCards reports whether a request is stored without a card, and without an Ending when it ends early. That was so
// before version 5.
func LegacyLacksCards(r store.Reader) bool { return store.VersionOf(r) < cardVersion }

// legacyIsApprovedWhenStale reports whether the request can be approved although it is stale. Before version 7, that was so
// below guard level 5, except for a request that staff made in the console. Such a request has roles but no API request body.
func (w *Wish) legacyIsApprovedWhenStale(r store.Reader) bool {
	isOfConsole := len(w.Act.Roles) > 0 && w.Act.Request == ""
	return !isOfConsole && settings.WasBelowLevel(r, 5)
}

// legacyChangesMembersAlone reports whether, despite dual control, one operator can add a node or demote voting nodes. Before
// version 7, that was so below guard level 5.
func legacyChangesMembersAlone(r store.Reader) bool { return settings.WasBelowLevel(r, 5) }

// legacyNeverLapses reports whether a request can be approved whatever has become of its author. That was so before version 3.
func legacyNeverLapses(r store.Reader) bool { return store.VersionOf(r) < 3 }

// legacyStrandsRequests reports whether a period, an account or a bank account can be closed while a pending request needs it.
// That was so before version 7.
func legacyStrandsRequests(r store.Reader) bool { return store.VersionOf(r) < 7 }

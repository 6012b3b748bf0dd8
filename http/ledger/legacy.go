package ledger

import (
	"coffer/fsm/settings"
	"coffer/store"
)

// legacyListsAfterLostEvents reports whether an application could list the events after one that a restore had lost, and
// so miss the loss. Before version 7, that was so below guard level 5.
func legacyListsAfterLostEvents(r store.Reader) bool { return settings.WasBelowLevel(r, 5) }

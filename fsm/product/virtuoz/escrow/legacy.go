package escrow

import (
	"coffer/fsm/settings"
	"coffer/store"
)

// legacyResolvesAlone reports whether one officer could give the money of a small contract to either party. Before version
// 7, that was so below guard level 6.
func legacyResolvesAlone(r store.Reader) bool { return settings.WasBelowLevel(r, 6) }

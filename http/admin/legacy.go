package admin

import (
	"coffer/fsm/settings"
	"coffer/store"
)

// legacyToleratesFindings reports whether coffer status exits with 0 despite a problem that raises no alarm. Before version 7,
// that was so below guard level 5.
func legacyToleratesFindings(r store.Reader) bool { return settings.WasBelowLevel(r, 5) }

// legacyExportsAfterRestore reports whether exports go on after a restore that nobody has resumed. Before version 7, that was
// so with COFFER_PAUSE_EXPORTS off.
func legacyExportsAfterRestore(r store.Reader) bool {
	return settings.WasOff(r, settings.LegacyPauseExports)
}

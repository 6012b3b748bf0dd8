package screener

import (
	"coffer/fsm/settings"
	"coffer/store"
)

// legacyImportsOlderFiles reports whether older files could replace a sanctions list without the operator insisting. Before
// version 7, that was so with COFFER_STRICT_SCREENING off.
func legacyImportsOlderFiles(r store.Reader) bool {
	return settings.WasOff(r, settings.LegacyStrictScreening)
}

// legacySkipsTravelRuleRecords reports whether a withdrawal was screened without the people in its Travel Rule record. Before
// version 7, that was so below guard level 5.
func legacySkipsTravelRuleRecords(r store.Reader) bool { return settings.WasBelowLevel(r, 5) }

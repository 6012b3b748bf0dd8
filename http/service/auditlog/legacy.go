package auditlog

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/store"
)

// MayHaveOlderActs reports whether the log may have acts from before version 3, which have no record.
func MayHaveOlderActs(v *store.View) bool {
	return fsm.BeganAt(v) < fsm.StaffAuditVersion && identity.AuditLength(v) > 0
}

// legacyWasSetting reports whether a name is that of the guard level or of a switch, which operators could set before
// version 7. Their changes stay in the audit log, and their values are small numbers that anybody may see.
func legacyWasSetting(name string) bool {
	return slices.Contains([]string{
		settings.LegacyGuardLevel.Name, settings.LegacyPauseExports.Name, settings.LegacyBranchAfterRestore.Name,
		settings.LegacyRequireAccountKey.Name, settings.LegacyDualControlKeys.Name, settings.LegacySSOTwoFactors.Name,
		settings.LegacyQashCheckEntries.Name, settings.LegacyCheckPayouts.Name, settings.LegacyStrictDualControl.Name,
		settings.LegacyStrictScopes.Name, settings.LegacyStrictScreening.Name, settings.LegacyPayoutsWithoutAddress.Name,
	}, name)
}

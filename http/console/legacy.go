package console

import (
	"coffer/fsm/settings"
	"coffer/store"
)

// legacyCountsCodeAsTwoFactors reports whether a one-time code or a hardware key alone counted as two factors at the identity
// provider. Before version 7, that was so with COFFER_OIDC_TWO_FACTORS off.
func legacyCountsCodeAsTwoFactors(r store.Reader) bool {
	return settings.WasOff(r, settings.LegacySSOTwoFactors)
}

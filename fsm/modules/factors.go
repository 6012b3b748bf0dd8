package modules

import (
	"coffer/fsm"
	"coffer/fsm/identity/sso"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/settings"
	"coffer/store"
)

// factorAlarms warns if SSOTwoFactors is off in a production ledger that uses single sign-on. A one-time code alone then
// counts as two factors. There is no alarm before the version that adds the setting.
func factorAlarms(r store.Reader) []fsm.Alarm {
	guard := settings.SSOTwoFactors
	if store.VersionOf(r) < guard.Since() || guard.Of(r) {
		return nil
	}
	if settings.Mode.Of(r) != settings.Production || !sso.Used(r) {
		return nil
	}
	reason := "at single sign-on, a one-time code alone counts as two factors; run coffer settings set " + guard.Name + " 1"
	return []fsm.Alarm{{Kind: access.GuardOff, Node: guard.Name, Reason: reason}}
}

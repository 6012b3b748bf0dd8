package modules

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/settings"
	"coffer/store"
)

// entryAlarms warns if QashCheckEntries is off in a production ledger that has imported statement lines for Qash. A manual
// entry could then book one of those lines a second time. There is no alarm before the version that adds the setting.
func entryAlarms(r store.Reader) []fsm.Alarm {
	guard := settings.QashCheckEntries
	if store.VersionOf(r) < guard.Since() || guard.Of(r) || settings.Mode.Of(r) != settings.Production {
		return nil
	}
	if payment.IntakeOf(r, identity.Qash).Lines == 0 {
		return nil
	}
	reason := "a manual entry could credit money that a bank statement has already credited; run coffer settings set " + guard.Name + " 1"
	return []fsm.Alarm{{Kind: access.GuardOff, Node: guard.Name, Reason: reason}}
}

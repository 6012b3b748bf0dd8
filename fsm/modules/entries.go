package modules

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/settings"
	"coffer/store"
)

// entryAlarms warns a production ledger that imports Qash's statements that a manual entry could
// repeat one of their lines. It is silent until the setting exists.
func entryAlarms(r store.Reader) []fsm.Alarm {
	guard := settings.QashCheckEntries
	if store.VersionOf(r) < guard.Since() || guard.Of(r) || settings.Mode.Of(r) != settings.Production {
		return nil
	}
	if payment.IntakeOf(r, identity.Qash).Lines == 0 {
		return nil
	}
	reason := "a manual entry could count a line of a statement a second time; run coffer settings set " + guard.Name + " 1"
	return []fsm.Alarm{{Kind: access.GuardOff, Node: guard.Name, Reason: reason}}
}

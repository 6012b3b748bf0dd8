package modules

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/settings"
	"coffer/store"
)

// keyAlarms warns a production ledger under dual control that one operator can still make a key
// for a ledger of the ledger API. It is silent until the setting exists.
func keyAlarms(r store.Reader) []fsm.Alarm {
	guard := settings.DualControlKeys
	if store.VersionOf(r) < guard.Since() || guard.Of(r) {
		return nil
	}
	if !settings.DualControl.Of(r) || settings.Mode.Of(r) != settings.Production {
		return nil
	}
	created, _ := store.Collect(identity.Partners(r, book.Platform, nil), 1)
	if len(created) == 0 {
		return nil
	}
	reason := "one operator alone can make a key that writes to a ledger; run coffer settings set " + guard.Name + " 1"
	return []fsm.Alarm{{Kind: access.GuardOff, Node: guard.Name, Reason: reason}}
}

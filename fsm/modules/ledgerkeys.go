package modules

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/settings"
	"coffer/store"
)

// keyAlarms warns if DualControlKeys is off although a production installation is under dual control and has a ledger of
// the ledger API. One operator alone can then create a key that writes to that ledger. There is no alarm before the version
// that adds the setting.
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
	reason := "despite dual control, one operator alone can create an API key that writes to a ledger; run coffer settings set " + guard.Name + " 1"
	return []fsm.Alarm{{Kind: access.GuardOff, Node: guard.Name, Reason: reason}}
}

package modules

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/settings"
	"coffer/store"
)

// publicAlarms warns if a production ledger shows AEVION's payments to everybody although no operator has chosen that.
// Setting PrivateLedger explicitly, to either value, ends the alarm.
func publicAlarms(r store.Reader) []fsm.Alarm {
	private := settings.PrivateLedger
	if private.Of(r) || private.IsSet(r) || settings.Mode.Of(r) != settings.Production {
		return nil
	}
	for range ledger.Supplies(r, identity.AEVION) {
		reason := "everybody can read the amount and time of AEVION's payments; run coffer settings set " + settings.NeutralName(private.Name) + " 1, or set it to 0 if that is intended"
		if store.VersionOf(r) < 2 {
			reason += ", once the upgrade is finalized with coffer cluster finalize-upgrade"
		}
		return []fsm.Alarm{{Kind: access.GuardOff, Node: private.Name, Reason: reason}}
	}
	return nil
}

// openEntryAlarms warns if every user of AEVION may append to the hash chain of a production ledger although no operator
// has chosen that. Setting StaffEntries explicitly, to either value, ends the alarm.
func openEntryAlarms(r store.Reader) []fsm.Alarm {
	guard := settings.StaffEntries
	isChosen := guard.Of(r) || guard.IsSet(r)
	isExposed := settings.Mode.Of(r) == settings.Production && settings.Serves(r, identity.AEVION)
	if isChosen || !isExposed || store.VersionOf(r) < guard.Since() {
		return nil
	}
	reason := guard.Danger() + "; run coffer settings set " + guard.Name + " 1, or set it to 0 if that is intended"
	return []fsm.Alarm{{Kind: access.GuardOff, Node: guard.Name, Reason: reason}}
}

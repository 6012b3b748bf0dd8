package modules

import (
	"coffer/fsm"
	"coffer/fsm/custody/address"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/fsm/settings"
	"coffer/store"
)

// WrongKeyDepth is the kind of the alarm about an extended public key that is not at the account level of its derivation
// path. The alarm is derived from the state.
const WrongKeyDepth = "wrong_key_depth"

// addressAlarms returns an alarm for each extended public key of the wrong depth, unless an operator has accepted such keys
// by setting RequireAccountKey to 0. In production, it also warns if a key is configured while BranchAfterRestore is off,
// because a deposit address could then be given out a second time after a restore.
func addressAlarms(r store.Reader) (alarms []fsm.Alarm) {
	configured := false
	for _, n := range asset.Networks {
		key := n.Key.Of(r)
		configured = configured || key != ""
		switch err := address.CheckDepth(key); {
		case err == nil:
		case settings.RequireAccountKey.Of(r):
			alarms = append(alarms, fsm.Alarm{Kind: WrongKeyDepth, Node: n.Key.Name, Reason: "the key in " + n.Key.Name + " is " + err.Error() + "; no deposit addresses are issued from it"})
		case !settings.RequireAccountKey.IsSet(r):
			alarms = append(alarms, fsm.Alarm{Kind: WrongKeyDepth, Node: n.Key.Name, Reason: "the key in " + n.Key.Name + " is " + err.Error() + "; wallet software will not find the coins at its deposit addresses"})
		}
	}
	if !configured || settings.BranchAfterRestore.Of(r) || settings.Mode.Of(r) != settings.Production {
		return alarms
	}
	reason := "after a restore, a deposit address could be issued to a second customer; make sure that your signer (the machine with the private keys) also watches the new derivation branch that a restore starts, then run coffer settings set " +
		settings.BranchAfterRestore.Name + " 1"
	if store.VersionOf(r) < 2 {
		reason += ", once the upgrade is finalized with coffer cluster finalize-upgrade"
	}
	return append(alarms, fsm.Alarm{Kind: access.GuardOff, Node: settings.BranchAfterRestore.Name, Reason: reason})
}

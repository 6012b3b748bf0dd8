package modules

import (
	"coffer/fsm"
	"coffer/fsm/custody/address"
	"coffer/fsm/product/virtuoz/asset"
	"coffer/store"
)

// WrongKeyDepth is the kind of the alarm about an extended public key that is not at the account level of its derivation
// path. The alarm is derived from the state.
const WrongKeyDepth = "wrong_key_depth"

// addressAlarms returns an alarm for each extended public key of the wrong depth.
func addressAlarms(r store.Reader) (alarms []fsm.Alarm) {
	for _, n := range asset.Networks {
		err := address.CheckDepth(n.Key.Of(r))
		if err == nil {
			continue
		}
		consequence := "no deposit addresses are issued from it"
		if legacyIssuesFromAnyKey(r) {
			consequence = "no deposit addresses will be issued from it once the upgrade is finalized"
		}
		alarms = append(alarms, fsm.Alarm{Kind: WrongKeyDepth, Node: n.Key.Name, Reason: "the key in " + n.Key.Name + " is " + err.Error() + "; " + consequence})
	}
	return alarms
}

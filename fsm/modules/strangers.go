package modules

import (
	"coffer/fsm"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/vaultspay/client"
	"coffer/fsm/settings"
	"coffer/store"
)

// strangerAlarms warns if VaultsPay has a key pair in production and StrangerKeys is 0. Callers without a token may then
// have as many session keys decrypted as a partner may, and can keep a node busy with RSA.
func strangerAlarms(r store.Reader) []fsm.Alarm {
	if settings.StrangerKeys.Of(r) > 0 || settings.Mode.Of(r) != settings.Production || len(client.KeyPairs(r, 0)) == 0 {
		return nil
	}
	reason := "callers of the VaultsPay API can overload a node with RSA decryptions, even without a token; run coffer settings set " + settings.StrangerKeys.Name + " 30"
	if store.VersionOf(r) < 2 {
		reason += ", once the upgrade is finalized with coffer cluster finalize-upgrade"
	}
	return []fsm.Alarm{{Kind: access.GuardOff, Node: settings.StrangerKeys.Name, Reason: reason}}
}

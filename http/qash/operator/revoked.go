package operator

import (
	"coffer/fsm/identity"
	"coffer/fsm/outbox"
)

type revokedKey struct {
	keyView
	Webhook string `json:"webhook,omitempty" doc:"Says what to do, if the partner's webhook has stopped with the key, or may have been set by it"`
}

// webhookAfterRevoking reads this node's own state, so that a revocation never waits or fails for it.
func (a *area) webhookAfterRevoking(key *identity.Key) string {
	v := a.Latest()
	defer v.Close()
	for _, s := range outbox.OfTenant(v, key.Tenant) {
		switch s.Holder {
		case "":
			return "The partner's webhook goes on, because Coffer does not know which key set it. Ask the partner to set its URL again."
		case key.ID:
			return "The partner's webhook has stopped with this key. Its events wait until the partner sets its URL again."
		}
	}
	return ""
}

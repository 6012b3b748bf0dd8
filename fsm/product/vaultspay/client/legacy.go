package client

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/store"
)

// legacyCredentialActsAlone reports whether one credential could create money and send it away, with credentials that it had
// issued itself. Before version 7, that was so below guard level 6.
func legacyCredentialActsAlone(r store.Reader) bool { return settings.WasBelowLevel(r, 6) }

// LegacySeenCredentials returns the credentials that staff may have seen, in a state that records no identity.Exposure yet. All
// descend from one that staff have issued, and the state cannot tell who held that. Only the staff's own are left out: the first
// credential, and those of the first app that cannot spend.
func LegacySeenCredentials(r store.Reader) []identity.Key {
	first := Founded(r)
	return slices.DeleteFunc(identity.PartnerKeys(r, identity.VaultsPay), func(k identity.Key) bool {
		return k.ID == first.Key || k.Tenant == string(first.Tenant) && !canSpend(k.Scopes)
	})
}

func markSeenCredentials(ctx *fsm.Context, _ fsm.Nothing) error {
	identity.LegacyMarkSeen(ctx, LegacySeenCredentials(ctx))
	return nil
}

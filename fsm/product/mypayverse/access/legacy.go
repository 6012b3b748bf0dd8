package access

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/store"
)

// legacyConfirmsNobody reports whether a second owner's grant of the same role did not free a person of their sponsor. That
// was so in version 1.
func legacyConfirmsNobody(ctx *fsm.Context) bool { return ctx.Version < 2 }

// legacyAdministratorActsAlone reports whether one administrator could pay out a customer's tokens, alone or through
// accounts and keys that they had let in. Before version 7, that was so below guard level 6.
func legacyAdministratorActsAlone(r store.Reader) bool { return settings.WasBelowLevel(r, 6) }

// LegacySeenKeys returns the keys of customers that an administrator has seen, in a state that records no identity.Exposure yet.
func LegacySeenKeys(r store.Reader) []identity.Key {
	return slices.DeleteFunc(identity.PartnerKeys(r, identity.MyPayVerse), func(k identity.Key) bool {
		return !isOrWasAdministrator(r, store.ID(k.Tenant), Person(r, k.Actor()))
	})
}

func markSeenKeys(ctx *fsm.Context, _ fsm.Nothing) error {
	identity.LegacyMarkSeen(ctx, LegacySeenKeys(ctx))
	return nil
}

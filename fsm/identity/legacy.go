package identity

import (
	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/store"
)

// legacyLacksRole reports whether a version does not know a role. That was so before the role's RoleSince.
func legacyLacksRole(version uint32, role string) bool { return version < RoleSince(role) }

// legacySuspendsInOneTenant reports whether the suspension of a linked user leaves the same person's users in other tenants
// alone. That was so before version 3.
func legacySuspendsInOneTenant(r store.Reader) bool { return store.VersionOf(r) < 3 }

// legacyIgnoresMissingOwner reports whether an account whose owner has not yet set a password is treated like any other, so
// that a reset link for it needs no more approval. That was so before version 4.
func legacyIgnoresMissingOwner(ctx *fsm.Context) bool { return ctx.Version < 4 }

// legacyChangesCustomersAlone reports whether, despite dual control, one operator can end a suspension, and can confirm the
// address or make a reset link for a user without a role. Before version 7, that was so with COFFER_DUAL_CONTROL_STRICT off.
func legacyChangesCustomersAlone(r store.Reader) bool {
	return settings.WasOff(r, settings.LegacyStrictDualControl)
}

// legacyIssuesPartnerKeysAlone reports whether one member of staff can issue any key for a partner. Before version 7, that
// was so below guard level 6.
func legacyIssuesPartnerKeysAlone(r store.Reader) bool { return settings.WasBelowLevel(r, 6) }

// legacyMaxAddresses is how many e-mail addresses are kept for one linked user before version 6. At that limit, a new
// address replaces the oldest.
const legacyMaxAddresses = 16

// legacyForgetsOldAddresses reports whether only the newest legacyMaxAddresses addresses of a linked user are kept. That was so
// before version 6.
func legacyForgetsOldAddresses(ctx *fsm.Context) bool { return ctx.Version < 6 }

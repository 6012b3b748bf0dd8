package outbox

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Whoever chooses the URL of a tenant's webhook reads all that it is sent. So that key or person becomes the webhook's holder,
// and nothing is sent once the holder's access has ended.

// Stopped reports whether the holder's access has ended at a time. The events of a stopped subscription keep waiting, and
// are sent when it has a holder again.
func (s *Subscription) Stopped(r store.Reader, now store.Time) bool {
	if s.Holder == "" || s.HolderLeft {
		return s.HolderLeft
	}
	if key, isKey := identity.FindKey(r, s.Holder); isKey {
		return key.RevokedAt != 0 || key.ExpiresAt != 0 && key.ExpiresAt <= now
	}
	person, isActive := identity.Active(r, identity.TenantOf(r, s.Holder), s.Holder)
	hasLostRole := s.HolderRole != "" && !slices.Contains(identity.RolesOf(r, person), s.HolderRole)
	return !isActive || person.PersonSuspended(r) || hasLostRole
}

// OfTenant returns the active subscriptions of a whole tenant, newest first.
func OfTenant(r store.Reader, tenant string) (all []Subscription) {
	for _, s := range Subscribers(r, store.ID(tenant)) {
		all = append(all, s)
	}
	return all
}

// HandOver makes a key the holder of an endpoint. Its caller has checked that the key may read the endpoint's events.
func HandOver(ctx *fsm.Context, s Subscription, key store.ID) (Subscription, error) {
	s.Holder = key
	s.HolderLeft = false
	s.HolderRole = ""
	subscriptions.Put(ctx, s)
	return s, EndpointChanged.Fire(ctx, &s)
}

// StopHeldBy stops the subscriptions of a tenant whose holder has lost access to that tenant.
func StopHeldBy(ctx *fsm.Context, tenant string, holder store.ID) {
	for _, s := range OfTenant(ctx, tenant) {
		if s.Holder == holder {
			s.HolderLeft = true
			subscriptions.Put(ctx, s)
		}
	}
}

// TieToRole makes the subscriptions of a tenant that a person holds stop when that person loses a role on the platform.
func TieToRole(ctx *fsm.Context, tenant string, holder store.ID, role string) {
	for _, s := range OfTenant(ctx, tenant) {
		if s.Holder == holder {
			s.HolderRole = role
			subscriptions.Put(ctx, s)
		}
	}
}

// noteChooser makes the actor, who has chosen the URL, the holder. A user's own subscription needs none, because it ends with
// its owner's account.
func (s *Subscription) noteChooser(ctx *fsm.Context) {
	isCredential := ctx.Actor.Kind == fsm.Key || ctx.Actor.Kind == fsm.User
	if s.Owner == "" && isCredential {
		s.Holder, s.HolderLeft, s.HolderRole = store.ID(ctx.Actor.ID), false, ""
	}
}

func followKey(ctx *fsm.Context, replaced identity.Replacement) error {
	for _, s := range OfTenant(ctx, replaced.Old.Tenant) {
		if s.Holder == replaced.Old.ID {
			s.Holder = replaced.New.ID
			subscriptions.Put(ctx, s)
		}
	}
	return nil
}

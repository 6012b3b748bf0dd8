package access

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/outbox"
	"coffer/fsm/settings"
	"coffer/store"
)

// An administrator is an owner of every customer, but the tokens are not theirs. Outside development mode, an
// administrator needs a second person to pay out and to let anybody in who may pay or decide. The same goes for every account
// and key that the administrator has let in alone, however many steps lie between them.

func administratorsTakeTwo(r store.Reader) bool {
	return settings.InProduction(r) && !legacyAdministratorActsAlone(r)
}

// administratorBehind returns the administrator who may be acting through a person's account, or an empty id.
func administratorBehind(r store.Reader, customer, user store.ID) store.ID {
	line := lineOf(r, customer, user)
	if len(line) == 0 || !administratorsTakeTwo(r) {
		return ""
	}
	first := line[len(line)-1]
	if !isOrWasAdministrator(r, customer, first) {
		return ""
	}
	return first
}

// isOrWasAdministrator is asked about somebody who has acted in a customer. A former administrator is recognized by never having
// had a role in it.
func isOrWasAdministrator(r store.Reader, customer, user store.ID) bool {
	key := store.PairOf(user, customer)
	hasHadRole := sponsors.Has(r, key) || grants.Has(r, key)
	return !hasHadRole || administers(r, user)
}

// ActsForAdministrator reports whether one administrator alone may be behind an actor in a customer. It is false in
// development mode.
func ActsForAdministrator(r store.Reader, who fsm.Actor, customer store.ID) bool {
	g, _ := grants.Get(r, store.PairOf(store.ID(who.ID), customer))
	return !g.IsKeyOfTwo && administratorBehind(r, customer, Person(r, who)) != ""
}

// shareAdministrator reports whether the same administrator may be behind two accounts.
func shareAdministrator(r store.Reader, customer, one, other store.ID) bool {
	administrator := administratorBehind(r, customer, one)
	return administrator != "" && administrator == administratorBehind(r, customer, other)
}

// TieWebhook is called when the actor has set a customer's webhook. An administrator who has no grant that could be revoked
// holds the webhook only as long as the role.
func TieWebhook(ctx *fsm.Context, customer store.ID) {
	actor := store.ID(ctx.Actor.ID)
	if IsAdmin(ctx, ctx.Actor) && !grants.Has(ctx, store.PairOf(actor, customer)) {
		outbox.TieToRole(ctx, string(customer), actor, identity.Admin)
	}
}

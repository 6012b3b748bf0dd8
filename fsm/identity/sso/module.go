// Package sso signs staff in on the word of the bank's identity provider, and out again.
//
// The HTTP layer has verified the provider's tokens, and hands over keyed hashes of what they say. A
// person has one linked user in each tenant in which they have had a role, see identity.Person.
// Such a user has no password, no second factor and no API key of their own.
package sso

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name:       "sso",
		Tables:     fsm.Tables{Unbound: []store.Shape{tokens}},
		Commands:   []fsm.Handler{fsm.Handle(SignIn, signIn), fsm.Handle(SignOut, signOut)},
		Listens:    []fsm.Listener{identity.Suspended.Listen(suspended)},
		Invariants: []fsm.Invariant{{Name: "sessions of single sign-on end before their tokens are forgotten", Check: sessionsEnd}},
	}
}

// suspended puts a person out everywhere, since SignIn refuses them while any of their users is
// suspended. What an operator does holds for all those users, so no administrator of one tenant can undo it.
func suspended(ctx *fsm.Context, s identity.Suspension) error {
	u, _ := identity.Get(ctx, identity.TenantOf(ctx, s.User), s.User)
	if u.Person() == "" {
		return nil
	}
	action := "account.resume"
	if s.Suspended {
		action = "account.suspend"
	}
	for _, other := range u.Person().Users(ctx) {
		switch {
		case (other.SuspendedAt != 0) == s.Suspended:
		case ctx.Actor.Kind == fsm.Operator:
			identity.Audit(ctx, identity.AuthTrail, other.ID, action)
			_, err := identity.SetSuspended(ctx, other, s.Suspended) // which comes here again for the next one
			return err
		case s.Suspended:
			identity.RevokeAll(ctx, other.ID, "")
		}
	}
	return nil
}

func sessionsEnd(v *store.View) error {
	for _, t := range tokens.Scan(v, store.All{}, nil) {
		for _, opened := range t.Opened {
			s, kept := identity.FindSession(v, opened.Tenant, opened.Session)
			if kept && (s.ExpiresAt == 0 || s.ExpiresAt > s.Until || s.Until > t.KeepUntil) {
				return fmt.Errorf("session %s ends at %d, at the latest at %d, and its token is kept until %d", s.ID, s.ExpiresAt, s.Until, t.KeepUntil)
			}
		}
	}
	return nil
}

package sso

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Departure is the input of SignOut, with keyed hashes as in Arrival. Person or Visit may be zero.
type Departure struct {
	Token  store.Bytes16 `cbor:"1,keyasint"`
	Person store.Bytes16 `cbor:"2,keyasint"`
	Visit  store.Bytes16 `cbor:"3,keyasint"`
}

// SignOut ends the sessions that came of one session at the provider, or without a Visit all those of
// the person. It is no mistake if there are none.
var SignOut = fsm.Command[Departure, identity.Revoked]{Name: "sso.sign_out/1", Since: 2, Rejects: fsm.Rejections{ErrTokenUsed}}

func signOut(ctx *fsm.Context, c Departure) (done identity.Revoked, err error) {
	if tokens.Has(ctx, c.Token) {
		return done, ErrTokenUsed
	}
	for _, s := range c.sessions(ctx) {
		if s.Live(ctx.Clock) {
			s.Revoke(ctx, "logout.sso")
			done.Count++
		}
	}
	token{Hash: c.Token}.keep(ctx)
	return done, nil
}

// sessions includes those of the person whose ID token named no session, since any of them may be meant.
func (c *Departure) sessions(r store.Reader) (all []identity.Session) {
	if c.Visit == (store.Bytes16{}) {
		for _, u := range identity.PersonOf(c.Person).Users(r) {
			all = slices.AppendSeq(all, identity.Sessions(r, u.Tenant, u.ID))
		}
		return all
	}
	for _, visit := range []store.Bytes16{c.Visit, c.Person} {
		for _, t := range byVisit.Scan(r, visit, nil) {
			for _, opened := range t.Opened {
				if s, kept := identity.FindSession(r, opened.Tenant, opened.Session); kept {
					all = append(all, s)
				}
			}
		}
	}
	return all
}

// Package accounts is /api/auth of MyPayVerse: people register, prove their address with a
// one-time password, and sign in.
package accounts

import (
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/api/auth"
	"coffer/http/api/personal"
	"coffer/http/mypayverse/wire"
	"coffer/store"
)

type area struct {
	api.Services
	tokens *auth.Tokens
	door   *auth.Door
}

// New makes the area.
func New(s api.Services, tokens *auth.Tokens) api.Area {
	a := &area{s, tokens, auth.NewDoor(s)}
	factor := a.door.FactorRoutes("/second-factor", "MyPayVerse", wire.Bearer)
	return wire.Accounts(a.registerRoutes(), a.otpRoutes(), a.loginRoutes(), factor)
}

type addressed struct {
	Email string `json:"email" validate:"required" mod:"mail" code:"required=fields_required"`
}

type message struct {
	Message string `json:"message"`
}

// look shows the user of an address, which is zero without one.
func (a *area) look(c *api.Call, email string, see func(*store.View, identity.User) error) error {
	hash, err := a.Personal.Hash(c, personal.Mail, email)
	if err != nil {
		return err
	}
	return c.Read(func(v *store.View) error {
		u, _ := identity.ByEmail(v, identity.MyPayVerse, hash)
		return see(v, u)
	})
}

func (a *area) token(done identity.LoggedIn, email string) (string, error) {
	return a.tokens.Issue(auth.Claims{
		Subject: string(done.User.ID), Email: email, Proved: true, Role: "USER", Session: string(done.Session), Issued: store.Time(done.At).Std(),
	})
}

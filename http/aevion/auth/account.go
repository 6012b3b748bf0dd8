package auth

import (
	"net/http"
	"strings"

	"coffer/fsm/identity"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/http/api/auth"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/store"
)

func (a *Area) accountRoutes() []api.Route {
	return []api.Route{
		api.Post("/register", a.register, api.Spec{
			Summary: "Create an account", Auth: api.Public, Rate: api.RateStrict, Status: http.StatusCreated, Shared: true, NoDryRun: true,
			Rejections: identity.RegisterUser.Rejects,
		}),
		api.Recognise(api.Post("/login", a.login, api.Spec{
			Summary: "Exchange e-mail and password for a token", Auth: api.Public, Rate: api.RateStrict, Shared: true, NoDryRun: true,
			Rejections: identity.StartSession.Rejects,
		}), a.recognise),
		api.Get("/me", a.me, api.Spec{Summary: "Current profile", Auth: api.Bearer}),
		api.Patch("/me", a.rename, api.Spec{
			Summary: "Change the display name", Auth: api.Bearer, Rejections: identity.RenameUser.Rejects,
		}),
		api.Delete("/account", a.deleteAccount, api.Spec{
			Summary:     "Delete the own account",
			Description: "What identifies the user is removed, history stays. Wallets with money are frozen.",
			Auth:        api.Bearer, Rate: api.RateStrict, NoDryRun: true, Rejections: identity.DeleteAccount.Rejects, Unknown: api.AcceptUnknown,
		}),
	}
}

type registerRequest struct {
	Email    string `json:"email" validate:"required,mail" mod:"mail" doc:"At most 254 characters, lower case; the domain in ASCII"`
	Password string `json:"password" validate:"required,min=6,max=200" mod:"nfkc" doc:"At least 8 characters in production; neither common nor the address"`
	Name     string `json:"name,omitempty" validate:"max=200" mod:"trim" doc:"Default: the e-mail up to the @"`
}

type userView struct {
	ID    store.ID `json:"id"`
	Email string   `json:"email"`
	Name  string   `json:"name"`
	Role  string   `json:"role"`
}

type loginResponse struct {
	Token     string   `json:"token"`
	SessionID store.ID `json:"sessionId"`
	User      userView `json:"user"`
}

func (a *Area) register(c *api.Call, in registerRequest) (loginResponse, error) {
	if in.Name == "" {
		in.Name, _, _ = strings.Cut(in.Email, "@")
	}
	if err := a.checkPassword("password", in.Password, in.Email); err != nil {
		return loginResponse{}, err
	}
	hash, err := a.door.Hash(c, in.Password)
	if err != nil {
		return loginResponse{}, err
	}
	key, wrapped, err := a.Personal.Draw(c)
	if err != nil {
		return loginResponse{}, err
	}
	email, err := a.Personal.Hash(c, personal.Mail, in.Email)
	if err != nil {
		return loginResponse{}, err
	}
	visit, err := a.door.Visit(c, email)
	if err != nil {
		return loginResponse{}, err
	}
	c.SetFrom(key.Seal)
	done, err := identity.RegisterUser.Submit(c, a.Proposer, identity.Register{
		Email: email, Address: key.Seal(in.Email), Name: key.Seal(in.Name), Hash: hash, Key: wrapped,
		Visit: visit,
	})
	if identity.ErrEmailTaken.Is(err) {
		c.Charge(wire.GuessCost)
	}
	if err != nil {
		return loginResponse{}, err
	}
	a.mailed(c)
	return a.loggedIn(done, key)
}

// loggedIn answers a user who reads their own data with their key.
func (a *Area) loggedIn(done identity.LoggedIn, key *secret.Key) (loginResponse, error) {
	u := shown(done.User, key.Text)
	token, err := a.tokens.Issue(auth.Claims{
		Subject: string(u.ID), Email: u.Email, Proved: done.User.VerifiedAt != 0, Role: wire.RoleUser, Session: string(done.Session), Issued: store.Time(done.At).Std(),
	})
	if err != nil {
		return loginResponse{}, err
	}
	return loginResponse{Token: token, SessionID: done.Session, User: u}, nil
}

// shown is what a user sees of themselves.
func shown(u identity.User, text func(stored string) string) userView {
	return userView{u.ID, text(u.Address), text(u.Name), wire.RoleUser}
}

type profileView struct {
	userView
	CreatedAt       api.Time `json:"createdAt"`
	EmailVerifiedAt api.Time `json:"emailVerifiedAt" nullable:"true"`
	SecondFactor    bool     `json:"secondFactor"`
}

type tokenView struct {
	Subject string `json:"sub"`
	Email   string `json:"email"`
	Role    string `json:"role"`
	Session string `json:"sid"`
	Issued  int64  `json:"iat"`
	Expires int64  `json:"exp"`
}

type meResponse struct {
	User    profileView `json:"user"`
	Email   string      `json:"email"`
	Payload tokenView   `json:"tokenPayload"`
}

func (a *Area) me(c *api.Call, _ api.Empty) (out meResponse, err error) {
	err = c.Read(func(v *store.View) error {
		u, _ := identity.Get(v, c.Actor().Tenant, store.ID(c.Actor().ID))
		factor, _ := identity.FactorOf(v, u.ID)
		out.User = profileView{
			userView: shown(u, a.Personal.In(v).Text), CreatedAt: api.Time(u.CreatedAt), EmailVerifiedAt: api.Time(u.VerifiedAt),
			SecondFactor: factor.Since != 0,
		}
		out.Email = out.User.Email
		out.Payload.Role = wire.RoleUser
		return nil
	})
	if err != nil {
		return meResponse{}, err
	}
	who := c.Actor()
	out.Payload.Subject, out.Payload.Email, out.Payload.Session = who.ID, who.Email, who.Session
	claims, err := a.tokens.Read(c.Header("Authorization"))
	out.Payload.Issued, out.Payload.Expires = claims.Issued.Unix(), claims.Expires.Unix()
	return out, err
}

type renameRequest struct {
	Name string `json:"name" validate:"required,min=1,max=200" mod:"trim"`
}

type renameResponse struct {
	Updated bool   `json:"updated"`
	Name    string `json:"name"`
}

func (a *Area) rename(c *api.Call, in renameRequest) (renameResponse, error) {
	key, err := a.Personal.Of(c, store.ID(c.Actor().ID))
	if err != nil {
		return renameResponse{}, err
	}
	_, err = identity.RenameUser.Submit(c, a.Proposer, identity.Rename{Name: key.Seal(in.Name)})
	return renameResponse{Updated: true, Name: in.Name}, err
}

type deleteRequest struct {
	Password string `json:"password" validate:"required,max=200" mod:"nfkc"`
	Code     string `json:"code,omitempty" validate:"max=20" mod:"trim" doc:"Needed with a second factor"`
}

type deleteResponse struct {
	Deleted bool `json:"deleted"`
}

// deleteAccount asks for the password: a token that somebody has for a moment must
// not end an account.
func (a *Area) deleteAccount(c *api.Call, in deleteRequest) (deleteResponse, error) {
	proof, err := a.door.Prove(c, auth.Try{Password: in.Password, Code: in.Code, Action: "account.delete.failed"})
	if err != nil {
		return deleteResponse{}, err
	}
	_, err = identity.DeleteAccount.Submit(c, a.Proposer, identity.Delete{Version: proof.Version, Attempt: proof.Attempt, Code: proof.Code})
	return deleteResponse{Deleted: true}, err
}

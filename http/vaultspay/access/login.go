package access

import (
	"cmp"
	"fmt"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/product/vaultspay/client"
	"coffer/http/api"
	"coffer/http/api/binding"
	"coffer/http/api/secret"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

func (d *Door) loginRoutes() []api.Route {
	return []api.Route{
		api.Post("/saas-login", d.logIn, api.Spec{Summary: "Log in", Scope: wire.Login, Rejections: client.LogIn.Rejects, Unknown: api.IgnoreUnknown}),
		api.Post("/saas-refresh-token", d.refresh, api.Spec{Summary: "Get a new access token", Scope: wire.Login, Rejections: client.Refresh.Rejects, Unknown: api.IgnoreUnknown}),
	}
}

// headers are in the input for the document, since no token brings them. The door has read them.
type headers struct {
	OS         string `header:"X-Device-Os" validate:"required,oneof=SAAS"`
	App        string `header:"X-Device-Id" validate:"required" doc:"Number of the app"`
	Encryption string `header:"X-Enable-Encryption" doc:"false for plain calls to the sandbox"`
}

type loginRequest struct {
	headers
	ID     string `json:"clientId" validate:"required,max=1024"`
	Secret string `json:"clientSecret" validate:"required,max=1024"`
}

type loginResponse struct {
	Access
	Refresh       string    `json:"refreshToken"`
	RefreshExpiry wire.Time `json:"refreshTokenExpiry"`
}

// secretBytes is how much of a secret or a refresh token nobody can guess.
const secretBytes = 32

func (d *Door) logIn(c *api.Call, in loginRequest) (out loginResponse, err error) {
	key, attempt, err := d.prove(c, in)
	if err != nil {
		return out, err
	}
	if out.Refresh, err = d.Tokens.New(string(key)+".", secretBytes); err != nil {
		return out, err
	}
	granted, err := client.LogIn.Submit(c, d.Proposer, client.Login{Token: d.token(c, out.Refresh), Attempt: attempt})
	if err != nil {
		return out, err
	}
	out.RefreshExpiry = wire.Time(granted.At.Add(client.RefreshLife))
	out.Access, err = d.tokens.Issue(granted)
	return out, err
}

// prove returns the credential that a secret opens. A wrong one is counted, also for an
// unknown client.
func (d *Door) prove(c *api.Call, in loginRequest) (key store.ID, a identity.Attempt, err error) {
	account, source := fmt.Sprintf("client %q", in.ID), "client from "+c.Source()
	a = identity.Attempt{Account: d.Tokens.Name(account), Source: d.Tokens.Name(source), Visit: d.Tokens.Name(account + source)}
	var right, outdated bool
	err = c.Read(func(v *store.View) error {
		if first := client.Founded(v).Key; secret.Equal(in.ID, d.firstID) {
			key, right, outdated = first, d.Tokens.Matches(d.first(), in.ID+"\n"+in.Secret), client.Outdated(v, d.first())
		} else {
			k, _ := identity.FindKey(v, keyID(in.ID))
			key, right = k.ID, d.Tokens.Matches(k.Hash, in.Secret) && k.ID != first
		}
		a.Known = client.Knows(v, key, a.Visit)
		return a.Due(v, store.TimeOf(c.Time()))
	})
	switch {
	case err != nil:
	case !right:
		c.Insist()
		_, err = identity.RecordFailure.Submit(c, d.Proposer, identity.Failure{Attempt: a})
		err = cmp.Or[error](err, identity.ErrBadCredentials)
	case outdated:
		key, err = d.found(c)
	}
	return key, a, err
}

// found opens the first app at the first login with the node's secrets, so that an appliance
// which issues no cards has none.
func (d *Door) found(c *api.Call) (store.ID, error) {
	_, key, err := d.Personal.Draw(c)
	if err != nil {
		return "", err
	}
	made, err := client.FoundApp.Submit(node{c}, d.Proposer, client.NewApp{Name: "Operator", DataKey: key, Credential: identity.NewKey{Name: "Settings", Hash: d.first()}})
	return made.Credential.Key.ID, unprepared(err)
}

// replaced tells that a credential is of secrets which this node has no more. It ends at
// once, and leaves the state at the first login with the new ones.
func (d *Door) replaced(v *store.View, key store.ID) bool {
	f := client.Founded(v)
	return f.Key == key && f.Hash != d.first()
}

type refreshRequest struct {
	headers
	Token string `json:"refreshToken" validate:"required,max=4096"`
}

func (d *Door) refresh(c *api.Call, in refreshRequest) (Access, error) {
	token := d.token(c, in.Token)
	err := c.Read(func(v *store.View) error {
		if token.Key == "" || d.replaced(v, token.Key) {
			return client.ErrBadToken
		}
		return nil
	})
	if err != nil {
		return Access{}, err
	}
	granted, err := client.Refresh.Submit(c, d.Proposer, token)
	if err != nil {
		return Access{}, err
	}
	return d.tokens.Issue(granted)
}

// token is a refresh token as the log may see it.
func (d *Door) token(c *api.Call, text string) client.Token {
	key, _, _ := strings.Cut(text, ".")
	return client.Token{App: wire.SessionOf(c).App, Key: keyID(key), Hash: d.Tokens.Hash(text)}
}

// keyID is empty for a text that is no id.
func keyID(text string) store.ID {
	if !binding.IsID(text) {
		return ""
	}
	return store.ID(text)
}

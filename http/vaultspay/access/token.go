package access

import (
	"net/http"
	"time"

	"coffer/fsm"
	"coffer/fsm/product/vaultspay/client"
	"coffer/http/api"
	"coffer/http/api/auth"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

// Tokens signs and reads access tokens. Whether their credential holds is checked in state.
type Tokens struct {
	signer auth.Signer[claims]
	now    func() time.Time
}

type claims struct {
	Key     string     `json:"key"`
	Proof   string     `json:"proof"` // as state has it: the signing key alone forges no token
	Tenant  string     `json:"app"`
	Expires store.Time `json:"until"`
}

// NewTokens derives their key from a secret of all nodes.
func NewTokens(secret string) Tokens { return NewTokensOn(time.Now, secret) }

// NewTokensOn is NewTokens with the clock by which the tokens expire.
func NewTokensOn(now func() time.Time, secret string) Tokens {
	return Tokens{auth.NewSigner[claims](secret, "vaultspay access token v1"), now}
}

// Access is an access token with its end.
type Access struct {
	Token  string    `json:"accessToken"`
	Expiry wire.Time `json:"accessTokenExpiry"`
}

// Issue signs what the log has granted.
func (t Tokens) Issue(g client.Granted) (Access, error) {
	until := g.At.Add(client.AccessLife)
	token, err := t.signer.Sign(wire.Surface, claims{g.Actor.ID, g.Actor.Session, g.Actor.Tenant, until})
	return Access{token, wire.Time(until)}, err
}

func (t Tokens) identify(r *http.Request) (fsm.Actor, error) {
	text, err := auth.Bearer(r)
	if err != nil {
		return fsm.Actor{}, err
	}
	c, _, err := t.signer.Verify(wire.Surface, text)
	if err != nil {
		return fsm.Actor{}, err
	}
	if c.Expires <= store.TimeOf(t.now()) {
		return fsm.Actor{}, api.ProblemOf(errExpired, false)
	}
	return fsm.Actor{Kind: fsm.Key, ID: c.Key, Session: c.Proof, Tenant: c.Tenant}, nil
}

func (t Tokens) scheme() api.Scheme {
	return api.Scheme{Name: wire.Scheme, Identify: t.identify, BearerFormat: "JWT", Description: "From saas-login; it lives an hour.", With: []api.Scheme{
		{Name: "deviceId", Header: headerApp, Description: "Number of the app."},
		{Name: "deviceOs", Header: headerOS, Description: "SAAS"},
		{Name: "encryption", Header: headerEncryption, Description: "false for plain calls to the sandbox."},
	}}
}

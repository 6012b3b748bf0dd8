// Package access is the door of the VaultsPay surface (contract, sections 2 and 3): transport,
// headers, encryption, tokens and rates of all areas, and the routes of credentials and apps.
package access

import (
	"context"
	"errors"
	"fmt"
	"slices"

	lru "github.com/hashicorp/golang-lru/v2"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/vaultspay/client"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/http/api/clock"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

// Door stands before all areas. It is safe for concurrent use.
type Door struct {
	api.Services
	tokens  Tokens
	keys    *keyRing
	firstID string        // client id of the first app
	first   func() string // hash of that id with its secret
	rules   func() *rules

	partners *lru.Cache[string, struct{}] // addresses that have shown a valid token
}

// rules are the settings that each call needs.
type rules struct {
	sandbox   bool
	requests  int // a minute; 0 is no limit
	strangers int // keys that an address without a token may have unwrapped in a minute; 0 is no limit
}

const shortestSecret = 32

// New makes the door, or says which secret is missing.
func New(s api.Services) (*Door, error) {
	id, secret, key := given(s, "VAULTSPAY_CLIENT_ID"), given(s, "VAULTSPAY_CLIENT_SECRET"), s.Secret("AUTH_JWT_SECRET")
	switch {
	case id == "":
		return nil, errors.New("VAULTSPAY_CLIENT_ID is not set")
	case len(secret) < shortestSecret:
		return nil, fmt.Errorf("VAULTSPAY_CLIENT_SECRET needs %d characters or more", shortestSecret)
	case key == "":
		return nil, errors.New("AUTH_JWT_SECRET is not set")
	}
	partners, _ := lru.New[string, struct{}](maxPartnerSources) // only a size below 1 fails
	return &Door{
		partners: partners, Services: s, tokens: NewTokensOn(clock.Of(s.Reader), key), keys: newKeyRing(s), firstID: id,
		first: func() string { return s.Tokens.Hash(id + "\n" + secret) },
		rules: api.Settings(s, func(v *store.View) rules {
			return rules{settings.Sandbox.Of(v), int(settings.AppRequests.Of(v)), int(settings.StrangerKeys.Of(v))}
		}),
	}, nil
}

// given is a secret of the environment, or one for developers.
func given(s api.Services, name string) string {
	if text := s.Secret(name); text != "" || s.MakeSecret == nil {
		return text
	}
	return s.MakeSecret(name)
}

// Areas are the door's own.
func (d *Door) Areas() []api.Area {
	words := wire.Words{
		identity.ErrBadCredentials: wire.InvalidCredentials, client.ErrBadToken: wire.TokenInvalid,
		identity.ErrMustReplace: wire.ReplacementRequired, identity.ErrKeyReplaced: wire.AlreadyReplaced,
		identity.ErrNoKey: wire.ResourceNotFound, identity.ErrNoPartner: wire.ResourceNotFound,
		identity.ErrTooManyKeys: wire.InvalidState.At("name", fmt.Sprintf("the app already has the maximum of %d credentials; delete one first", identity.MaxAppKeys)),
		client.ErrLastAdmin:     wire.InvalidState.At("id", "is the app's last credential with the admin scope; create another one first"),
		client.ErrFirstApp:      wire.InvalidState.At("status", "the first app (that of VAULTSPAY_CLIENT_ID) cannot be suspended, because only it can lift a suspension"),
	}
	return []api.Area{
		wire.Area("service", "/v1", "Access", nil, []api.Route{api.Get("/ping", ping, api.Spec{Summary: "Health", Scope: wire.None, Read: fsm.Stale})}),
		wire.Area("access", "/as/api/v1", "Access", words, d.keys.routes(), d.loginRoutes(), d.credentialRoutes(), d.appRoutes(), d.replacementRoutes()),
	}
}

type pong struct {
	Message string `json:"message"`
}

func ping(c *api.Call, _ api.Empty) (pong, error) {
	return pong{"Service is up and running!"}, c.Read(func(*store.View) error { return nil })
}

// Schemes are the credentials of the surface.
func (d *Door) Schemes() []api.Scheme { return []api.Scheme{d.tokens.scheme()} }

// Guard puts the door before all areas that a surface has so far.
func (d *Door) Guard(surface *api.Surface) {
	surface.Limits = d.limit
	for i := range surface.Areas {
		area := &surface.Areas[i]
		area.Guard, area.Codec = d.checkTransport, api.Codec{Open: d.open}
		area.Sets = answeredHeaders
		for j, route := range area.Routes {
			route.Spec.Rejections = slices.Concat(route.Spec.Rejections, refusals(route))
			if !unguarded(route) {
				route.Spec.Reads = slices.Concat(route.Spec.Reads, encryptionHeaders)
			}
			area.Routes[j] = route
		}
		for code, answer := range wire.Saying(words, api.Route{}).Spec.Words {
			area.Codes[code] = answer
		}
	}
}

// limit counts by app, and whoever has no token by source. The card network is not limited.
func (d *Door) limit(class api.Rate, who *fsm.Actor) api.Limit {
	if who.Kind == fsm.Key && class == wire.Network {
		return api.Limit{}
	}
	return api.Limit{Requests: d.rules().requests, ByTenant: who.Kind == fsm.Key}
}

// node asks for what is made at its first need, in the name of this node.
type node struct{ context.Context }

// Origin is a new one each time.
func (node) Origin() fsm.Origin {
	return fsm.Origin{Actor: fsm.Actor{Kind: fsm.Node, ID: wire.Surface}, RequestID: fsm.NewRequestID()}
}

// Settled has nothing to note.
func (node) Settled(fsm.Outcome) {}

// unprepared answers a failure ahead of a call's own command, which has then not run.
func unprepared(err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%w: %v", api.ErrNotApplied, err)
}

package oidc

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"
)

const (
	callTimeout = 5 * time.Second
	maxBody     = 1 << 20 // bytes of an answer
	// discoveryLife bounds how long a key counts that the provider has withdrawn.
	discoveryLife = 10 * time.Minute
)

// SetClock gives the provider the clock by which sign-ins and tokens expire. It must be called
// before the first use, and does nothing for a nil provider.
func (p *Provider) SetClock(now func() time.Time) {
	if p != nil {
		p.now = now
	}
}

// CallWith gives the provider the client for its calls, which must be one of package egress.
// It does nothing for a nil provider.
func (p *Provider) CallWith(client *http.Client) {
	if p != nil {
		p.client = &http.Client{Timeout: callTimeout, CheckRedirect: client.CheckRedirect, Transport: bounded{client.Transport}}
	}
}

// bounded cuts answers off at maxBody. It fails a GET that is not answered with 200, because the
// library would report the status only in a text that also quotes the answer.
type bounded struct{ next http.RoundTripper }

func (b bounded) RoundTrip(r *http.Request) (*http.Response, error) {
	answer, err := b.next.RoundTrip(r)
	if err != nil {
		return nil, err
	}
	if r.Method == http.MethodGet && answer.StatusCode != http.StatusOK {
		_ = answer.Body.Close() // the status says all
		return nil, statusError(answer.StatusCode)
	}
	answer.Body = http.MaxBytesReader(nil, answer.Body, maxBody)
	return answer, nil
}

// discovery is what the provider has published about itself, with the keys that were fetched since.
type discovery struct {
	*oidc.Provider
	keys       oidc.KeySet
	algorithms []string // of signatures
	scopes     []string // to ask for
	at         time.Time
}

// discover asks the provider, and so finds out whether it is up.
func (p *Provider) discover(ctx context.Context) (*discovery, error) {
	found, err := oidc.NewProvider(oidc.ClientContext(ctx, p.client), p.Issuer)
	var document struct {
		Keys       string   `json:"jwks_uri"`
		Scopes     []string `json:"scopes_supported"`
		Algorithms []string `json:"id_token_signing_alg_values_supported"`
	}
	if err == nil {
		err = found.Claims(&document)
	}
	if err != nil {
		return nil, notDiscovered(err)
	}
	for _, address := range []string{found.Endpoint().AuthURL, found.Endpoint().TokenURL, document.Keys, cmp.Or(found.UserInfoEndpoint(), p.Issuer)} {
		if u, err := url.Parse(address); err != nil || !p.secure(u) {
			return nil, refused("The discovery document of the identity provider lacks an endpoint, or names one without HTTPS. "+
				"An operator has to check the provider's configuration.", nil)
		}
	}
	keys := oidc.NewRemoteKeySet(oidc.ClientContext(context.Background(), p.client), document.Keys) // they outlive this request
	d := &discovery{Provider: found, keys: keys, algorithms: asymmetric(document.Algorithms), scopes: p.scopesFor(document.Scopes), at: time.Now()}
	p.latest.Store(d)
	return d, nil
}

// notDiscovered tells a wrong issuer from an outage.
func notDiscovered(err error) *Failure {
	_, differs := errors.AsType[*oidc.IssuerMismatchError](err)
	if differs {
		return refused("The discovery document of the identity provider names another issuer than "+IssuerVariable+".", err)
	}
	f := down("discovery document", err)
	f.Detail = refused("", err).Detail
	if declined(err) {
		f.Reason += " An operator has to check " + IssuerVariable + "."
	}
	return f
}

// scopesFor asks for groups only where they are a scope, since providers refuse unknown ones.
func (p *Provider) scopesFor(supported []string) []string {
	scopes := slices.Clone(p.scopes)
	if len(scopes) == 0 {
		if scopes = []string{"profile", "email"}; slices.Contains(supported, "groups") {
			scopes = append(scopes, "groups")
		}
	}
	if !slices.Contains(scopes, oidc.ScopeOpenID) {
		scopes = slices.Insert(scopes, 0, oidc.ScopeOpenID)
	}
	return scopes
}

// discovered is discover, unless that was done lately.
func (p *Provider) discovered(ctx context.Context) (*discovery, error) {
	if d := p.latest.Load(); d != nil && time.Since(d.at) < discoveryLife {
		return d, nil
	}
	return p.discover(ctx)
}

func (p *Provider) oauth(d *discovery, redirect string) *oauth2.Config {
	return &oauth2.Config{ClientID: p.clientID, ClientSecret: p.secret(), Endpoint: d.Endpoint(), RedirectURL: redirect, Scopes: d.scopes}
}

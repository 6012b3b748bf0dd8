package oidc

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"

	"coffer/http/egress"
)

const (
	callTimeout = 5 * time.Second
	maxBody     = 1 << 20 // bytes of an answer
	// discoveryLife bounds how long a key counts that the provider has withdrawn.
	discoveryLife = 10 * time.Minute
)

// Failure says why the provider's word is not taken. Its texts hold no token and nothing about a person.
type Failure struct {
	Down   bool   // the provider has not answered as one; otherwise its answer is refused
	Reason string // a sentence for whoever signs in
	Detail string // for the log; may be empty
}

func (f *Failure) Error() string { return f.Reason }

// maxDetail bounds a Detail, in which the library may quote a public document of the provider.
const maxDetail = 300

func refused(reason string, cause error) *Failure {
	f := &Failure{Reason: reason}
	if cause != nil {
		f.Detail = fmt.Sprintf("%.*s", maxDetail, cause)
	}
	return f
}

// down names what could not be fetched. The cause is left out, because it may quote the answer.
func down(what string, cause error) *Failure {
	why := "the answer cannot be used"
	if _, unreached := errors.AsType[*url.Error](cause); unreached {
		why = egress.Reason(cause)
	}
	return &Failure{Down: true, Reason: fmt.Sprintf("Its %s could not be fetched: %s.", what, why)}
}

// CallWith gives the provider the client for its calls, which must be one of package egress.
// It does nothing for a nil provider.
func (p *Provider) CallWith(client *http.Client) {
	if p != nil {
		p.client = &http.Client{Timeout: callTimeout, CheckRedirect: client.CheckRedirect, Transport: bounded{client.Transport}}
	}
}

// bounded cuts answers off at maxBody.
type bounded struct{ next http.RoundTripper }

func (b bounded) RoundTrip(r *http.Request) (*http.Response, error) {
	answer, err := b.next.RoundTrip(r)
	if err == nil {
		answer.Body = http.MaxBytesReader(nil, answer.Body, maxBody)
	}
	return answer, err
}

// discovery is what the provider has published about itself, with the keys that were fetched since.
type discovery struct {
	*oidc.Provider
	verifier *oidc.IDTokenVerifier
	scopes   []string // to ask for
	at       time.Time
}

// discover asks the provider, and so finds out whether it is up.
func (p *Provider) discover(ctx context.Context) (*discovery, error) {
	found, err := oidc.NewProvider(oidc.ClientContext(ctx, p.client), p.Issuer)
	var document struct {
		Keys   string   `json:"jwks_uri"`
		Scopes []string `json:"scopes_supported"`
	}
	if err == nil {
		err = found.Claims(&document)
	}
	if err != nil {
		f := down("discovery document", err)
		f.Detail = refused("", err).Detail
		if _, differs := errors.AsType[*oidc.IssuerMismatchError](err); differs {
			f.Reason = "Its discovery document names another issuer than " + IssuerVariable + "."
		}
		return nil, f
	}
	for _, address := range []string{found.Endpoint().AuthURL, found.Endpoint().TokenURL, document.Keys, cmp.Or(found.UserInfoEndpoint(), p.Issuer)} {
		if u, err := url.Parse(address); err != nil || !p.secure(u) {
			return nil, &Failure{Down: true, Reason: "Its discovery document lacks an endpoint, or names one without HTTPS."}
		}
	}
	d := &discovery{Provider: found, verifier: found.Verifier(&oidc.Config{ClientID: p.clientID}), scopes: p.scopesFor(document.Scopes), at: time.Now()}
	p.latest.Store(d)
	return d, nil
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

package oidc

import (
	"context"
	"crypto/rand"
	"errors"
	"net/url"
	"regexp"
	"strings"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"
)

const (
	// AttemptLife is how long somebody may take at the provider.
	AttemptLife = 15 * time.Minute
	// clockSkew is how far the provider's clock may be from this node's.
	clockSkew = 2 * time.Minute
)

// Attempt is a sign-in on its way. The browser keeps it, signed, so that any node can finish it.
type Attempt struct {
	State, Nonce, Verifier string
	Redirect               string // the address of the callback
	Fresh                  bool   // the provider must authenticate the person anew
	Began                  time.Time
}

// Begin returns the provider's address to which the browser goes. Its error is a *Failure.
func (p *Provider) Begin(ctx context.Context, redirect string, fresh bool) (Attempt, string, error) {
	d, err := p.discover(ctx)
	if err != nil {
		return Attempt{}, "", err
	}
	a := Attempt{State: rand.Text(), Nonce: rand.Text(), Verifier: oauth2.GenerateVerifier(), Redirect: redirect, Fresh: fresh, Began: time.Now()}
	options := []oauth2.AuthCodeOption{oidc.Nonce(a.Nonce), oauth2.S256ChallengeOption(a.Verifier)}
	if len(p.factorACRs) > 0 {
		options = append(options, oauth2.SetAuthURLParam("acr_values", strings.Join(p.factorACRs, " ")))
	}
	if fresh { // some providers take a max_age of 0 for none
		options = append(options, oauth2.SetAuthURLParam("max_age", "0"), oauth2.SetAuthURLParam("prompt", "login"))
	}
	return a, p.oauth(d, redirect).AuthCodeURL(a.State, options...), nil
}

// Finish redeems the code in the query of the callback, and says who has signed in. Its error is a *Failure.
func (p *Provider) Finish(ctx context.Context, a Attempt, query url.Values) (Identity, error) {
	switch {
	case a.State == "" || query.Get("state") != a.State || time.Since(a.Began) > AttemptLife:
		return Identity{}, refused("This sign-in is over, took too long, or began in another browser or at another address.", nil)
	case query.Has("iss") && query.Get("iss") != p.Issuer: // RFC 9207
		return Identity{}, refused("The answer comes from another issuer.", nil)
	case query.Has("error") || query.Get("code") == "":
		return Identity{}, refused("The identity provider has not signed you in"+errorCode(query.Get("error")), nil)
	}
	ctx = oidc.ClientContext(ctx, p.client)
	d, err := p.discovered(ctx)
	if err != nil {
		return Identity{}, err
	}
	granted, err := redeem(ctx, p.oauth(d, a.Redirect), query.Get("code"), a.Verifier)
	if answer, ok := errors.AsType[*oauth2.RetrieveError](err); ok && answer.Response.StatusCode < 500 {
		return Identity{}, refused("The identity provider has refused the code or this client"+errorCode(answer.ErrorCode), nil)
	} else if err != nil {
		return Identity{}, down("tokens", err)
	}
	said, err := p.verify(ctx, d, a, granted)
	if err != nil {
		return Identity{}, err
	}
	if err := p.complete(ctx, d, said, granted); err != nil {
		return Identity{}, err
	}
	return p.identityOf(said), nil
}

// redeem sends the secret in the header, and in the form if the provider refuses that. Left to itself,
// the library would repeat any failed call that way, and report a used code as a wrong secret.
func redeem(ctx context.Context, client *oauth2.Config, code, verifier string) (*oauth2.Token, error) {
	client.Endpoint.AuthStyle = oauth2.AuthStyleInHeader
	granted, err := client.Exchange(ctx, code, oauth2.VerifierOption(verifier))
	if answer, ok := errors.AsType[*oauth2.RetrieveError](err); !ok || answer.Response.StatusCode >= 500 || answer.ErrorCode == "invalid_grant" {
		return granted, err
	}
	client.Endpoint.AuthStyle = oauth2.AuthStyleInParams
	return client.Exchange(ctx, code, oauth2.VerifierOption(verifier))
}

var errorCodes = regexp.MustCompile(`^[a-z_]{1,60}$`)

// errorCode ends a sentence with an error of OAuth. Free text is neither shown nor logged.
func errorCode(code string) string {
	if !errorCodes.MatchString(code) {
		return "."
	}
	return ": " + code + "."
}

// verify returns the claims of the ID token, see OpenID Connect Core 3.1.3.7.
func (p *Provider) verify(ctx context.Context, d *discovery, a Attempt, granted *oauth2.Token) (said claims, err error) {
	raw, _ := granted.Extra("id_token").(string)
	token, err := d.verifier.Verify(ctx, raw)
	if err == nil {
		err = token.Claims(&said)
	}
	switch party := said.text("azp"); {
	case err != nil:
		return nil, refused("The ID token is missing or expired, or has the wrong signature, issuer or audience.", err)
	case token.Nonce != a.Nonce:
		return nil, refused("The ID token belongs to another sign-in: its nonce is wrong.", nil)
	case token.Issuer != p.Issuer || token.Subject == "":
		return nil, refused("The ID token names no subject of this issuer.", nil)
	case party != p.clientID && (party != "" || len(token.Audience) > 1):
		return nil, refused("The ID token was issued to another client.", nil)
	case a.Fresh && said.authTime().Before(a.Began.Add(-clockSkew)):
		return nil, refused("The identity provider has not authenticated you anew: its auth_time is old or missing.", nil)
	}
	return said, nil
}

// complete takes from the UserInfo endpoint what the ID token lacks. If the groups cannot be
// fetched, the sign-in fails and leaves the roles as they are.
func (p *Provider) complete(ctx context.Context, d *discovery, said claims, granted *oauth2.Token) error {
	if d.UserInfoEndpoint() == "" || said[p.claim] != nil && said["email"] != nil {
		return nil
	}
	var more claims
	info, err := d.UserInfo(ctx, oauth2.StaticTokenSource(granted))
	if err == nil {
		err = info.Claims(&more)
	}
	switch {
	case err != nil && said[p.claim] != nil:
		return nil
	case err != nil:
		return down("user info", err)
	case info.Subject != said.text("sub"):
		return refused("The user info is about another subject than the ID token.", nil)
	}
	for _, name := range []string{p.claim, "name", "preferred_username", "email"} {
		if said[name] == nil {
			said[name] = more[name]
		}
	}
	return nil
}

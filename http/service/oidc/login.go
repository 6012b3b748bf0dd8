package oidc

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net/url"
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
	a := Attempt{State: rand.Text(), Nonce: rand.Text(), Verifier: oauth2.GenerateVerifier(), Redirect: redirect, Fresh: fresh, Began: p.now()}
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
	case a.State == "" || query.Get("state") != a.State || p.now().Sub(a.Began) > AttemptLife:
		return Identity{}, refused("This sign-in is already finished, took too long, or began in another browser or at another address. Sign in again.", nil)
	case query.Has("iss") && query.Get("iss") != p.Issuer: // RFC 9207
		return Identity{}, refused("The response comes from another issuer than "+IssuerVariable+".", nil)
	case query.Has("error") || query.Get("code") == "":
		return Identity{}, notAuthorized(query)
	}
	ctx = oidc.ClientContext(ctx, p.client)
	d, err := p.discovered(ctx)
	if err != nil {
		return Identity{}, err
	}
	granted, err := redeem(ctx, p.oauth(d, a.Redirect), query.Get("code"), a.Verifier)
	if err != nil {
		return Identity{}, err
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
	if err == nil {
		return granted, nil
	}
	first := notRedeemed(err)
	answer, _ := errors.AsType[*oauth2.RetrieveError](err)
	if first.Down || answer.ErrorCode == "invalid_grant" {
		return nil, first
	}
	client.Endpoint.AuthStyle = oauth2.AuthStyleInParams
	granted, err = client.Exchange(ctx, code, oauth2.VerifierOption(verifier))
	if err == nil {
		return granted, nil
	}
	// Either answer may be the real one: the first call can use the code up, and the provider may take the secret in one place only.
	second := notRedeemed(err)
	if !second.Down && second.Reason != first.Reason {
		first.Reason += " A second try, with the secret in the form, has failed too. " + second.Reason
		return nil, first
	}
	return nil, second
}

// verify returns the claims of the ID token, see OpenID Connect Core 3.1.3.7.
func (p *Provider) verify(ctx context.Context, d *discovery, a Attempt, granted *oauth2.Token) (said claims, err error) {
	raw, _ := granted.Extra("id_token").(string)
	verifier, signed := d.verifier()
	token, err := verifier.Verify(ctx, raw)
	if err == nil {
		err = token.Claims(&said)
	}
	if err != nil {
		return nil, signed.failure("ID token", err)
	}
	err = p.checkEnvelope("ID token", token.Issuer, token.Audience, said.time("nbf"), token.Expiry)
	if err != nil {
		return nil, err
	}
	switch party := said.text("azp"); {
	case token.Nonce != a.Nonce:
		return nil, refused("The ID token belongs to another sign-in: its nonce is wrong. Sign in again.", nil)
	case token.Subject == "":
		return nil, refused("The ID token names no subject (sub), so Coffer cannot tell who has signed in. An operator has to check the identity provider.", nil)
	case party != p.clientID && (party != "" || len(token.Audience) > 1):
		return nil, refused("The ID token was issued to another client.", nil)
	case a.Fresh && said.authTime(p.now()).Before(a.Began.Add(-clockSkew)):
		return nil, notFresh(said.time("auth_time"), p.now())
	}
	return said, nil
}

// notFresh explains an auth_time that shows no new authentication.
func notFresh(at, now time.Time) *Failure {
	switch {
	case at.Unix() == 0:
		return refused("The identity provider does not say when you have signed in: its ID token has no auth_time. An operator has to make it send one."+entraAdvice, nil)
	case at.After(now):
		return refused("The auth_time of the ID token is in the future."+clockAdvice, nil)
	}
	return refused("The identity provider has not authenticated you again, or its clock is behind: "+
		"the auth_time of its ID token is old. Sign out at the provider, and try again.", nil)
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
	case err != nil && said.refersTo(p.claim):
		return refused("The identity provider has not named your groups. "+p.whyNoGroups(said), nil)
	case declined(err):
		return refused(fmt.Sprintf("The ID token has no claim %s, and the UserInfo endpoint has refused to name your groups: status %d. "+
			"If you are in a group, an operator has to make the identity provider put that claim into the ID token.", p.claim, statusOf(err)), nil)
	case err != nil:
		return down("user info", err)
	case info.Subject != said.text("sub"):
		return refused("The user info is about another subject than the ID token. An operator has to check the identity provider.", nil)
	}
	for _, name := range []string{p.claim, "name", "preferred_username", "email"} {
		if said[name] == nil {
			said[name] = more[name]
		}
	}
	if more.refersTo(p.claim) {
		said["_claim_names"] = more["_claim_names"]
	}
	return nil
}

package oidc

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
)

// signature is the check of one token against the provider's keys. It keeps the outcome, of which
// the library's verifier passes on only a text.
type signature struct {
	keys    oidc.KeySet
	checked bool
	err     error
}

// VerifySignature implements oidc.KeySet.
func (s *signature) VerifySignature(ctx context.Context, token string) (payload []byte, err error) {
	payload, s.err = s.keys.VerifySignature(ctx, token)
	s.checked = true
	return payload, s.err
}

// verifier checks only the form and the signature of one token. The caller must go on to
// checkEnvelope, which allows for the provider's clock and names each mistake.
func (d *discovery) verifier() (*oidc.IDTokenVerifier, *signature) {
	s := &signature{keys: d.keys}
	config := &oidc.Config{SupportedSigningAlgs: d.algorithms, SkipIssuerCheck: true, SkipClientIDCheck: true, SkipExpiryCheck: true}
	return oidc.NewVerifier("", s, config), s
}

// asymmetric leaves out the algorithms that need no private key of the provider. An empty list means RS256.
func asymmetric(algorithms []string) []string {
	return slices.DeleteFunc(algorithms, func(name string) bool { return name == "none" || strings.HasPrefix(name, "HS") })
}

// failure explains the verifier's error. The kind is "ID token" or "logout token".
func (s *signature) failure(kind string, err error) *Failure {
	switch {
	case !s.checked:
		return refused("The "+kind+" is missing, is not a signed JWT, or has an algorithm that Coffer does not accept.", err)
	case errors.Unwrap(s.err) != nil: // the key set wraps only the error of its fetch
		return down("signing keys", s.err)
	case s.err != nil:
		return refused("The "+kind+" has the wrong signature: no key that the identity provider publishes has made it.", nil)
	}
	return refused("The "+kind+" lacks a claim, or has a wrong one.", err)
}

// earlyUse is how long before its nbf a token counts.
const earlyUse = 5 * time.Minute

const clockAdvice = " An operator has to compare the clocks of the identity provider and of this node."

// checkEnvelope refuses a signed token that is not from this issuer, for this client and of this time.
func (p *Provider) checkEnvelope(kind, issuer string, audience []string, notBefore, expiry time.Time) error {
	now := p.now()
	switch {
	case issuer != p.Issuer:
		return refused("The "+kind+" names another issuer than "+IssuerVariable+".", fmt.Errorf("iss is %q", issuer))
	case !slices.Contains(audience, p.clientID):
		return refused("The "+kind+" names another audience than "+clientVariable+".", fmt.Errorf("aud is %q", audience))
	case expiry.IsZero():
		return refused("The "+kind+" has no expiry time (exp).", nil)
	case now.Sub(expiry) > clockSkew:
		return refused("The "+kind+" has expired."+clockAdvice, fmt.Errorf("exp was %s ago", now.Sub(expiry).Round(time.Second)))
	case notBefore.Sub(now) > earlyUse:
		return refused("The "+kind+" is not valid yet."+clockAdvice, fmt.Errorf("nbf is in %s", notBefore.Sub(now).Round(time.Second)))
	}
	return nil
}

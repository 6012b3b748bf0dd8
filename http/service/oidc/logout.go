package oidc

import (
	"context"
	"fmt"
	"time"
)

// logoutLife is how old a logout token may be, whatever its exp says. The state remembers it for longer.
const logoutLife = 15 * time.Minute

const logoutEvent = "http://schemas.openid.net/event/backchannel-logout"

// Logout is the provider's order to end sessions. It has a Subject, a Session or both.
type Logout struct {
	Token            string // tells a repeated order from a new one
	Subject, Session string
}

// Logout verifies a logout token, see OpenID Connect Back-Channel Logout 2.6. Its error is a *Failure.
func (p *Provider) Logout(ctx context.Context, raw string) (Logout, error) {
	d, err := p.discovered(ctx)
	if err != nil {
		return Logout{}, err
	}
	var said struct{ Events map[string]any }
	verifier, signed := d.verifier()
	token, err := verifier.VerifyLogout(ctx, raw)
	if err == nil {
		err = token.Claims(&said)
	}
	_, isObject := said.Events[logoutEvent].(map[string]any)
	if err != nil || !isObject {
		return Logout{}, signed.failure("logout token", err)
	}
	err = p.checkEnvelope("logout token", token.Issuer, token.Audience, time.Time{}, token.Expiry)
	if err != nil {
		return Logout{}, err
	}
	if age := p.now().Sub(token.IssuedAt); age > logoutLife || age < -clockSkew {
		return Logout{}, refused("The iat of the logout token is missing, too old or in the future.", nil)
	}
	id := fmt.Sprintf("%q %q %q %d", token.TokenID, token.Subject, token.SessionID, token.IssuedAt.Unix())
	return Logout{Token: id, Subject: token.Subject, Session: token.SessionID}, nil
}

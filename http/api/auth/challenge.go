package auth

import (
	"cmp"
	"encoding/binary"
	"fmt"

	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/api/secret"
	"coffer/store"
)

// MailedCode is the six digits that answer a challenge to a user. Nobody keeps them.
func MailedCode(hashes *secret.Tokens, kind string, u identity.User, nonce int64) string {
	bits := hashes.Name(fmt.Sprintf("code %q %q %q %d", kind, u.ID, u.Email, nonce))
	return fmt.Sprintf("%06d", binary.BigEndian.Uint64(bits[:])%1_000_000)
}

// Mailed checks the code of a mail to an address, or for "" to the acting user. A wrong one
// counts, but not as a password; it takes the command of the call.
func (d *Door) Mailed(c *api.Call, kind, address, code string) (in identity.Recovery, err error) {
	a, err := d.find(c, address)
	if err != nil {
		return in, err
	}
	c.SetFrom(a.key.Seal)
	a.Known = a.Known && address != "" // else each new session would bring new guesses
	in.Visit, a.Attempt = a.Visit, a.named("guess at "+kind+" ")
	open, err := a.challenges(c, kind)
	if err != nil {
		return in, err
	}
	if len(open) > 0 {
		a.nonce = open[0].Nonce
	}
	c.Insist()
	if !secret.Equal(secret.TypedCode(code), MailedCode(a.hashes, kind, a.user, a.nonce)) || a.nonce == 0 {
		return in, d.fail(c, &a, kind+".failed", identity.ErrWrongCode)
	}
	in.Answer = identity.Answer{User: a.user.ID, Nonce: a.nonce, Attempt: a.Attempt}
	return in, nil
}

// Answer checks the code with which a user finishes a login. A wrong one counts like a wrong
// password; it takes the command of the call.
func (d *Door) Answer(c *api.Call, user store.ID, nonce int64, code string) (identity.Answer, error) {
	a, err := d.aim(c, attempt{user: identity.User{ID: user}, nonce: nonce})
	if err != nil {
		return identity.Answer{}, err
	}
	in := identity.Answer{User: user, Nonce: nonce, Attempt: a.Attempt}
	if open, err := a.challenges(c, identity.LoginChallenge); err != nil || !in.Fits(open) {
		return in, cmp.Or[error](err, identity.ErrAuthRequired)
	}
	c.SetFrom(a.key.Seal)
	c.Insist()
	proof, err := d.proveCode(c, &a, code, "login.failed")
	in.Code = proof.Code
	return in, err
}

// Show checks a code of the acting user for identity.ShowCode. The first one of an offer
// draws recovery codes, as in Confirm.
func (d *Door) Show(c *api.Call, code string) (in identity.Confirmation, recovery []string, err error) {
	a, err := d.begin(c, "")
	if err != nil {
		return in, nil, err
	}
	c.Insist()
	if a.factor.Since != 0 {
		proof, err := d.proveCode(c, &a, code, "mfa.verify.failed")
		return identity.Confirmation{Attempt: a.Attempt, Secret: a.factor.Secret, Code: proof.Code}, nil, err
	}
	if offers, err := a.challenges(c, identity.FactorOffer); err != nil || len(offers) == 0 || a.factor.Secret == "" {
		return in, nil, cmp.Or[error](err, identity.ErrNoFactor)
	}
	return d.Confirm(c, code)
}

// challenges are the open ones of a kind, if a guess is due.
func (a *attempt) challenges(c *api.Call, kind string) (open []identity.Challenge, err error) {
	err = c.Read(func(v *store.View) error {
		now := store.TimeOf(c.Time())
		open = identity.Challenges(v, a.user.ID, kind, now)
		return a.Due(v, now)
	})
	return open, err
}

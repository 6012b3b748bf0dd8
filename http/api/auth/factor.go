package auth

import (
	"time"

	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/api/secret"
)

// judge tells whether a code is one of the user's second factor, and which. Whether it
// was used before, only state knows.
func (a *attempt) judge(code string, now time.Time) (identity.Code, bool) {
	if step, ok := secret.AppStep(a.key.Text(a.factor.Secret), secret.TypedCode(code), now); ok {
		return identity.Code{Step: step}, true
	}
	hash := a.recoveryHash(code)
	for _, left := range a.factor.Recovery {
		if secret.Equal(left, hash) {
			return identity.Code{Recovery: hash}, true
		}
	}
	return identity.Code{}, false
}

// recoveryHash is how state keeps a recovery code, which people write as they like.
func (a *attempt) recoveryHash(code string) string {
	return a.hashes.Hash("recovery " + string(a.user.ID) + " " + secret.TypedCode(code))
}

// recoveryCodes is how many a user gets.
const recoveryCodes = 10

// Confirm checks the first code of a second factor that the acting user was offered, and
// draws recovery codes. A wrong one counts; it takes the command of the call.
func (d *Door) Confirm(c *api.Call, code string) (in identity.Confirmation, recovery []string, err error) {
	a, err := d.begin(c, "")
	if err != nil {
		return in, nil, err
	}
	in = identity.Confirmation{Attempt: a.Attempt, Secret: a.factor.Secret}
	right := false
	if in.Code, right = a.judge(code, c.Time()); !right || a.factor.Since != 0 {
		return in, nil, d.fail(c, &a, "mfa.enable.failed", identity.ErrWrongCode)
	}
	for range recoveryCodes {
		text := secret.NewRecoveryCode()
		recovery, in.Recovery = append(recovery, text), append(in.Recovery, a.recoveryHash(text))
	}
	return in, recovery, nil
}

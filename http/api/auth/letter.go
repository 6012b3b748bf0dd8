package auth

import (
	"strconv"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/api/secret"
	"coffer/store"
)

// Lifetimes are how long the links of mails hold, in microseconds, by their kind.
var Lifetimes = map[string]int64{identity.VerifyAddress: store.Day, identity.ResetPassword: store.Hour}

// LetterToken is the token in a link to a user, good until a time. Nobody keeps it: it is
// derived from what the link proves, so it ends with the address, and with the password
// that it replaces.
func LetterToken(hashes *secret.Tokens, kind string, u identity.User, version uint64, until store.Time) string {
	end := strconv.FormatInt(int64(until), 36)
	return end + "-" + hashes.Hash(strings.Join([]string{"letter", kind, string(u.ID), u.Email, strconv.FormatUint(version, 10), end}, "\n"))
}

// readToken returns the end of a token, 0 if it is not the user's.
func readToken(hashes *secret.Tokens, kind string, u identity.User, version uint64, token string) store.Time {
	end, _, _ := strings.Cut(token, "-")
	until, err := strconv.ParseInt(end, 36, 64)
	if err != nil || !secret.Equal(token, LetterToken(hashes, kind, u, version, store.Time(until))) {
		return 0
	}
	return store.Time(until)
}

// Request asks for a mail of a kind, to an address or for "" to the acting user. Answer
// and time are the same whether there is such a user. It takes the command of the call.
func (d *Door) Request(c *api.Call, kind, address string) error {
	return d.RequestBy(c, identity.RequestLetter, kind, address)
}

// RequestBy is Request with another command.
func (d *Door) RequestBy(c *api.Call, command fsm.Command[identity.Request, fsm.Nothing], kind, address string) error {
	a, err := d.find(c, address)
	if err != nil {
		return err
	}
	c.SetFrom(a.key.Seal)
	in := identity.Request{User: a.user.ID, Kind: kind, Attempt: a.named(kind + " ")}
	in.Attempt.Known = a.Known && address != "" // a user has many sessions, and maybe not the address
	_, err = command.Submit(c, d.services.Proposer, in)
	return err
}

// Reset checks the token of a mail to an address, and a code if somebody gives one. The
// new password is still missing.
func (d *Door) Reset(c *api.Call, address, token, code string) (in identity.Reset, err error) {
	a, err := d.find(c, address)
	if err != nil {
		return in, err
	}
	c.SetFrom(a.key.Seal)
	hashes, err := d.services.Personal.TokenHashes(c)
	if err != nil {
		return in, err
	}
	until := readToken(hashes, identity.ResetPassword, a.user, a.credential.Version, token)
	switch {
	case until == 0:
		return in, d.failToken(c, &a, "password.reset.failed")
	case code != "" && a.early != nil:
		return in, a.early
	}
	proof, err := d.proveCode(c, &a, code, "password.reset.failed")
	return identity.Reset{User: a.user.ID, Version: proof.Version, Until: until, Attempt: proof.Attempt, Code: proof.Code}, err
}

// ProveAddress checks the token of a mail to the acting user.
func (d *Door) ProveAddress(c *api.Call, token string) (in identity.Verification, err error) {
	a, err := d.find(c, "")
	if err != nil {
		return in, err
	}
	hashes, err := d.services.Personal.TokenHashes(c)
	if err != nil {
		return in, err
	}
	in.Until = readToken(hashes, identity.VerifyAddress, a.user, 0, token)
	if in.Until == 0 {
		return in, d.failToken(c, &a, "email.verify.failed")
	}
	return in, nil
}

// failToken counts a wrong token, but not as a password: strangers must not keep the owner
// from using the right one.
func (d *Door) failToken(c *api.Call, a *attempt, action string) error {
	a.Attempt = a.named("token ")
	return d.fail(c, a, action, identity.ErrWrongToken)
}

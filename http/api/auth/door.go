package auth

import (
	"context"
	"errors"
	"fmt"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/store"
)

// Door proves people by what they know, for all surfaces alike, and slows down who
// guesses. It judges, but only the log says whether a guess was due: until then nobody
// hears what it was, however many nodes are asked at once. It is safe for concurrent use.
type Door struct{ services api.Services }

// NewDoor makes the door of a surface.
func NewDoor(s api.Services) *Door { return &Door{s} }

// Try is a password that somebody says is theirs.
type Try struct {
	Address  string // the e-mail address as identity.ByEmail takes it; empty for the acting user
	Password string
	Code     string // of the second factor, if somebody gives one
	Action   string // for the user's trail if it is wrong, such as "login.failed"
}

// Proof is the credential that a password has opened. A command with it refuses if
// the credential has changed since, or a code is missing or used.
type Proof struct {
	User    store.ID
	Version uint64
	Attempt identity.Attempt
	Code    identity.Code
	Key     *secret.Key // of the user's data
}

// Prove checks a password, and the code if somebody gives one. A wrong password, an
// unknown address and a deleted account take the same time and get the same answer; it
// takes the command of the call.
func (d *Door) Prove(c *api.Call, t Try) (Proof, error) {
	a, err := d.begin(c, t.Address)
	if err != nil {
		return Proof{}, err
	}
	c.SetFrom(a.key.Seal)
	right, err := d.verify(c, &a, t.Password)
	switch {
	case err != nil:
		return Proof{}, err
	case !right:
		return Proof{}, d.fail(c, &a, t.Action, identity.ErrBadCredentials)
	}
	return d.proveCode(c, &a, t.Code, t.Action)
}

// proveCode goes on with somebody whose password or token is right.
func (d *Door) proveCode(c *api.Call, a *attempt, code, action string) (Proof, error) {
	proof := Proof{User: a.user.ID, Version: a.credential.Version, Attempt: a.Attempt, Key: a.key}
	if code == "" || a.factor.Since == 0 {
		return proof, nil // the command knows whether one is needed
	}
	right := false
	if proof.Code, right = a.judge(code, c.Time()); !right {
		return Proof{}, d.fail(c, a, action, identity.ErrCodeRequired)
	}
	return proof, nil
}

// fail counts a wrong guess and returns what to answer. What is aimed at nobody goes to
// the log too: else the time of an answer would tell which addresses have accounts.
func (d *Door) fail(c *api.Call, a *attempt, action string, answer error) error {
	failure := identity.Failure{User: a.user.ID, Action: action, Attempt: a.Attempt, Nonce: a.nonce}
	if _, err := identity.RecordFailure.Submit(c, d.services.Proposer, failure); err != nil {
		return err
	}
	return answer
}

// Recognise tells how well an address and a password fit the users of this surface.
// The handler that is chosen counts a wrong password; see api.Call.OnMiss for the others.
func (d *Door) Recognise(c *api.Call, address, password string) (api.Fit, error) {
	a, err := d.begin(c, address)
	if identity.ErrTooManyGuesses.Is(err) {
		return api.Stranger, nil
	}
	if err != nil {
		return api.Stranger, err
	}
	right, err := d.verify(c, &a, password)
	switch {
	case err != nil || a.credential.Hash == "":
		return api.Stranger, err
	case right:
		return api.Proved, nil
	}
	c.SetFrom(a.key.Seal)
	caller := c.Aside()
	c.OnMiss(func() error {
		_, err := identity.RecordFailure.Submit(caller, d.services.Proposer, identity.Failure{User: a.user.ID, Action: "login.failed", Attempt: a.Attempt})
		return err
	})
	return api.Known, nil
}

// Hash hashes a new password.
func (d *Door) Hash(c *api.Call, password string) (string, error) {
	hash, err := d.services.Passwords.Hash(c, secret.Caller{Source: c.Source(), Known: c.Actor().Kind == fsm.User}, password)
	return hash, busy(err)
}

// Visit names the source of a call at an account, for identity.Register. The account
// is that of the hash of an address.
func (d *Door) Visit(c *api.Call, email string) (store.Bytes16, error) {
	hashes, err := d.services.Personal.Hashes(c)
	if err != nil {
		return store.Bytes16{}, err
	}
	a := attempt{hashes: hashes, tenant: c.Actor().Tenant, email: email, source: c.Source()}
	return a.named("").Visit, nil
}

// attempt is a try on its way, with the account it is aimed at, if there is one.
type attempt struct {
	identity.Attempt
	hashes     *secret.Tokens
	tenant     string
	email      string // hash of the address
	source     string // where it comes from
	user       identity.User
	credential identity.Credential
	factor     identity.SecondFactor
	key        *secret.Key // of the user's data, or the appliance's
	nonce      int64       // of the challenge that it answers
	early      error       // why it has to wait, nil if a guess is due
}

// begin finds the account, and refuses if too many wrong guesses came before.
func (d *Door) begin(c *api.Call, address string) (attempt, error) {
	a, err := d.find(c, address)
	if err == nil {
		err = a.early
	}
	return a, err
}

// find names an attempt at the account of an address, or at that of the acting user.
func (d *Door) find(c *api.Call, address string) (a attempt, err error) {
	if a.email, err = d.services.Personal.Hash(c, personal.Mail, address); err != nil {
		return a, err
	}
	return d.aim(c, a)
}

// aim completes an attempt of which the user's id or the address is known.
func (d *Door) aim(c *api.Call, a attempt) (_ attempt, err error) {
	a.tenant, a.source = c.Actor().Tenant, c.Source()
	if a.hashes, err = d.services.Personal.Hashes(c); err != nil {
		return a, err
	}
	err = c.Read(func(v *store.View) (err error) {
		session := c.Actor().Kind == fsm.User && a.user.ID == "" // it holds, or there were no view
		switch {
		case session:
			a.user, _ = identity.Active(v, a.tenant, store.ID(c.Actor().ID))
			a.email, a.source = a.user.Email, c.Actor().Session
		case a.user.ID != "":
			a.user, _ = identity.Active(v, a.tenant, a.user.ID)
			a.email = a.user.Email
		default:
			a.user, _ = identity.ByEmail(v, a.tenant, a.email)
		}
		a.credential, _ = identity.CredentialOf(v, a.user)
		a.factor, _ = identity.FactorOf(v, a.user.ID)
		a.Attempt = a.named("")
		a.Known = session || a.credential.Knows(a.Visit)
		a.early = a.Due(v, store.TimeOf(c.Time()))
		a.key, err = d.services.Personal.Find(v, a.credential.User)
		return err
	})
	return a, err
}

// named hides who tries what from where before state holds it. What is no guess at a
// password has a purpose, and tallies of its own.
func (a *attempt) named(purpose string) identity.Attempt {
	account, from := fmt.Sprintf("%saccount %q %q", purpose, a.tenant, a.email), fmt.Sprintf("%ssource %q %q", purpose, a.tenant, a.source)
	name := func(text string) store.Bytes16 { return a.hashes.Name(text) }
	return identity.Attempt{Account: name(account), Source: name(from), Visit: name(account + from), Known: a.Known}
}

// verify takes the same time for right, wrong and unknown. A client that leaves before
// learns nothing; one that leaves later has had its guess, which counts.
func (d *Door) verify(c *api.Call, a *attempt, password string) (right bool, err error) {
	who := secret.Caller{Source: c.Source(), Known: a.Known}
	if a.credential.Hash == "" {
		err = d.services.Passwords.VerifyNobody(c, who, password)
	} else {
		right, _, err = d.services.Passwords.Verify(c, who, a.credential.Hash, password)
	}
	if err != nil {
		return false, busy(err)
	}
	c.Insist()
	return right, nil
}

// busy tells a client to come back when its turn for a hash has not come: nothing has
// happened.
func busy(err error) error {
	if errors.Is(err, secret.ErrBusy) || errors.Is(err, context.Canceled) || errors.Is(err, context.DeadlineExceeded) {
		return fmt.Errorf("%w: %w", api.ErrNotApplied, err)
	}
	return err
}

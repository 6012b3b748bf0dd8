package identity

import (
	"coffer/fsm"
	"coffer/store"
)

// The mails whose link proves who somebody is. The link carries a token that is derived
// when it is written: state knows no token, only what ends one.
const (
	VerifyAddress = "email.verify"   // ends with the first use
	ResetPassword = "password.reset" // ends with the password
)

// Letter asks for a mail in the same batch.
type Letter struct {
	User  User
	Kind  string
	Facts []fsm.Detail
}

// MailDue is fired when a user is to get a mail. The outbox, which comes after this
// domain, writes it.
var MailDue = fsm.NewHook[Letter]("identity.mail_due")

// VersionFact is the version of the password that a reset replaces.
const VersionFact = "version"

// Request is the input of RequestLetter.
type Request struct {
	User    store.ID `cbor:"1,keyasint"` // empty for an address without an account
	Kind    string   `cbor:"2,keyasint"`
	Attempt Attempt  `cbor:"3,keyasint"` // its tallies are not those of passwords
}

// RequestLetter mails a user a link of a kind. Each request counts, and nobody learns
// whether there is such a user.
var RequestLetter = fsm.Command[Request, fsm.Nothing]{Name: "identity.request_letter/1", Rejects: fsm.Rejections{ErrTooManyGuesses}}

func requestLetter(ctx *fsm.Context, c Request) (fsm.Nothing, error) {
	if err := c.Attempt.due(ctx); err != nil {
		return fsm.Nothing{}, err
	}
	c.Attempt.charge(ctx)
	u, ok := Active(ctx, ctx.Actor.Tenant, c.User)
	if !ok || u.SuspendedAt != 0 {
		return fsm.Nothing{}, nil
	}
	switch wait := codeWait(ctx, u.ID, c.Kind, c.Attempt.Known); {
	case wait > 0 && c.Kind == PasswordCode: // a refusal would tell that there is an account
		return fsm.Nothing{}, nil
	case wait > 0:
		return fsm.Nothing{}, tooManyFor(wait)
	}
	Audit(ctx, AuthTrail, u.ID, c.Kind+".request")
	return fsm.Nothing{}, MailDue.Fire(ctx, letterTo(ctx, u, c.Kind, c.Attempt.Known))
}

// letterTo has the facts of which its token or its code is derived.
func letterTo(ctx *fsm.Context, u User, kind string, known bool) Letter {
	letter := Letter{User: u, Kind: kind}
	switch kind {
	case EmailCode, PasswordCode:
		letter.Facts = []fsm.Detail{fsm.Number(NonceFact, Challenge{Kind: kind, Known: known}.open(ctx, u.ID).Nonce)}
	case ResetPassword:
		credential, _ := CredentialOf(ctx, u)
		letter.Facts = []fsm.Detail{fsm.Number(VersionFact, int64(credential.Version))}
	}
	return letter
}

// ErrWrongToken answers a link that was used, has expired, or never was one.
var ErrWrongToken = fsm.Reject(fsm.Invalid, "wrong_token")

// Reset is the input of ReplacePassword: the door has verified the token of a mail.
type Reset struct {
	User    store.ID   `cbor:"1,keyasint"`
	Version uint64     `cbor:"2,keyasint"` // of the password that the token replaces
	Until   store.Time `cbor:"3,keyasint"` // end of the token
	Hash    string     `cbor:"4,keyasint"` // of the new password
	Attempt Attempt    `cbor:"5,keyasint"`
	Code    Code       `cbor:"6,keyasint,omitempty"`
}

// Claimed is fired when the owner of an address takes an account over that somebody else
// may have registered. Nothing of theirs may go on in it.
var Claimed = fsm.NewHook[store.ID]("identity.claimed")

// ReplacePassword gives a user who has read their mail a new password, and ends all
// sessions. Their address is proved by that. A second factor guards an account only once
// that is so: else strangers could lock owners out of their own addresses.
var ReplacePassword = fsm.Command[Reset, fsm.Nothing]{
	Name: "identity.replace_password/1", Rejects: fsm.Rejections{ErrWrongToken, ErrTooManyGuesses, ErrCodeRequired},
}

func replacePassword(ctx *fsm.Context, c Reset) (fsm.Nothing, error) {
	u, _ := Active(ctx, ctx.Actor.Tenant, c.User)
	credential, known := CredentialOf(ctx, u)
	if !known || credential.Version != c.Version || c.Until <= ctx.Clock {
		return fsm.Nothing{}, ErrWrongToken
	}
	if err := claim(ctx, u, &c); err != nil {
		return fsm.Nothing{}, err
	}
	credential.replace(ctx, c.Hash)
	RevokeAll(ctx, u.ID, "")
	Audit(ctx, AuthTrail, u.ID, "password.reset")
	proveAddress(ctx, &u)
	return fsm.Nothing{}, nil
}

// claim takes the second factor of a user, or ends what may be a stranger's.
func claim(ctx *fsm.Context, u User, c *Reset) error {
	if !Proved(ctx, u) {
		return evict(ctx, u)
	}
	if f, _ := FactorOf(ctx, u.ID); f.Since != 0 { // only codes can be guessed
		if err := c.Attempt.due(ctx); err != nil {
			return err
		}
	}
	_, err := spend(ctx, u.ID, c.Attempt, c.Code)
	return err
}

// evict ends what somebody has set up under an address that they never proved.
func evict(ctx *fsm.Context, u User) error {
	forgetKeys(ctx, u)
	ForgetFactor(ctx, u.ID)
	return Claimed.Fire(ctx, u.ID)
}

// Verification is the input of ProveAddress: the door has verified the token.
type Verification struct {
	Until store.Time `cbor:"1,keyasint"` // end of the token
}

// ProveAddress notes that the acting user reads the mail of their address.
var ProveAddress = fsm.Command[Verification, fsm.Nothing]{
	Name: "identity.prove_address/1", Rejects: fsm.Rejections{ErrAuthRequired, ErrWrongToken},
}

func proveAddressOf(ctx *fsm.Context, c Verification) (fsm.Nothing, error) {
	u, err := actor(ctx)
	if err != nil {
		return fsm.Nothing{}, err
	}
	if u.VerifiedAt != 0 || c.Until <= ctx.Clock {
		return fsm.Nothing{}, ErrWrongToken
	}
	proveAddress(ctx, &u)
	return fsm.Nothing{}, nil
}

// proveAddress takes a user's address for proved.
func proveAddress(ctx *fsm.Context, u *User) {
	if u.VerifiedAt != 0 {
		return
	}
	countUser(ctx, u, -1)
	u.VerifiedAt = ctx.Now
	countUser(ctx, u, 1)
	users.Put(ctx, *u)
	Audit(ctx, AuthTrail, u.ID, "email.verify")
	tell(ctx, Changed, Change{User: u.ID, Of: OfAddress})
}

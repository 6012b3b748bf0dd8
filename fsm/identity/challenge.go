package identity

import (
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// The kinds of challenge. The first two are kinds of mail too.
const (
	EmailCode      = "email.code"
	PasswordCode   = "password.code"
	LoginChallenge = "login"        // the password was right, a code is owed
	FactorOffer    = "factor.offer" // the first code of a new second factor is owed
)

// NonceFact names the challenge whose code a mail brings.
const NonceFact = "nonce"

// maxMisses is how many wrong answers close a challenge.
const maxMisses = 5

// challengeKinds say how long one is open, and how many at once: a further one closes the oldest.
var challengeKinds = map[string]struct{ life, most int64 }{
	EmailCode:      {30 * store.Minute, 1},
	PasswordCode:   {30 * store.Minute, 1},
	LoginChallenge: {5 * store.Minute, 8},
	FactorOffer:    {10 * store.Minute, 1},
}

// Challenge is a question that a user may answer once. Its code or token is derived from the
// nonce under a key of the door, so state holds no secret.
type Challenge struct {
	Kind   string     `cbor:"1,keyasint,omitempty"`
	Nonce  int64      `cbor:"2,keyasint,omitempty"`
	Until  store.Time `cbor:"3,keyasint,omitempty"` // by the leader's clock
	Misses int64      `cbor:"4,keyasint,omitempty"`
	Known  bool       `cbor:"5,keyasint,omitempty"` // a source that has signed in before asked for this code
}

type challenges struct {
	User store.ID    `cbor:"1,keyasint"`
	Open []Challenge `cbor:"2,keyasint"` // newest first
}

var challenged = store.NewTable("identity.challenges", func(c *challenges) store.ID { return c.User })

// Challenges lists those of a kind that a user may answer at a time, newest first.
func Challenges(r store.Reader, user store.ID, kind string, now store.Time) []Challenge {
	row, _ := challenged.Get(r, user)
	return slices.DeleteFunc(slices.Clone(row.Open), func(c Challenge) bool { return c.Kind != kind || c.Until <= now || c.Misses >= maxMisses })
}

func challenge(ctx *fsm.Context, user store.ID, kind string) Challenge {
	return Challenge{Kind: kind}.open(ctx, user)
}

func (c Challenge) open(ctx *fsm.Context, user store.ID) Challenge {
	kind, rule := c.Kind, challengeKinds[c.Kind]
	kept := Challenges(ctx, user, kind, ctx.Clock)
	kept = kept[:min(len(kept), int(rule.most)-1)]
	closeChallenges(ctx, user, func(c Challenge) bool { return c.Kind == kind && !slices.Contains(kept, c) })
	if mailed(kind) && ctx.Actor.Tenant == MyPayVerse {
		rule.life = OTPLife
	}
	c.Nonce, c.Until = 1+int64(ctx.Draw(1<<53)), ctx.Clock.Add(rule.life)
	row, _ := challenged.Get(ctx, user)
	challenged.Put(ctx, challenges{User: user, Open: append([]Challenge{c}, row.Open...)})
	return c
}

func closeChallenges(ctx *fsm.Context, user store.ID, closes func(Challenge) bool) {
	row, some := challenged.Get(ctx, user)
	if row.Open = slices.DeleteFunc(slices.Clone(row.Open), closes); len(row.Open) > 0 {
		challenged.Put(ctx, row)
	} else if some {
		challenged.Delete(ctx, user)
	}
}

// Answer is one that the door has found right. Whether its challenge is open, state says.
type Answer struct {
	User    store.ID `cbor:"1,keyasint"`
	Nonce   int64    `cbor:"2,keyasint"`
	Attempt Attempt  `cbor:"3,keyasint"`
	Code    Code     `cbor:"4,keyasint,omitempty"` // at a login
}

// Fits tells that the answer is to one of some challenges.
func (a *Answer) Fits(open []Challenge) bool {
	return slices.ContainsFunc(open, func(c Challenge) bool { return c.Nonce == a.Nonce })
}

func (a *Answer) addressee(ctx *fsm.Context, kind string) (u User, open bool) {
	u, known := Active(ctx, ctx.Actor.Tenant, a.User)
	return u, known && a.Fits(Challenges(ctx, u.ID, kind, ctx.Clock))
}

func (a *Answer) close(ctx *fsm.Context) {
	closeChallenges(ctx, a.User, func(c Challenge) bool { return c.Nonce == a.Nonce })
}

// Redeem uses a mailed code up, which proves the address.
func (a *Answer) Redeem(ctx *fsm.Context, kind string) error {
	if err := a.Attempt.due(ctx); err != nil {
		return err
	}
	u, open := a.addressee(ctx, kind)
	if !open {
		return ErrWrongCode
	}
	a.close(ctx)
	if kind == PasswordCode && !Proved(ctx, u) {
		if err := evict(ctx, u); err != nil {
			return err
		}
	}
	proveAddress(ctx, &u)
	return nil
}

// Recovery is a mailed code with a new password.
type Recovery struct {
	Answer Answer        `cbor:"1,keyasint"`
	Hash   string        `cbor:"2,keyasint"`
	Visit  store.Bytes16 `cbor:"3,keyasint"` // becomes known, so that strangers' guesses do not keep the owner out
}

// Recover replaces a forgotten password and ends all sessions. The second factor stays,
// unless the address was never proved: then it may be a stranger's.
func Recover(ctx *fsm.Context, c Recovery) error {
	if err := c.Answer.Redeem(ctx, PasswordCode); err != nil {
		return err
	}
	credential, _ := credentials.Get(ctx, c.Answer.User)
	credential.visited(c.Visit)
	credential.replace(ctx, c.Hash)
	RevokeAll(ctx, credential.User, "")
	Audit(ctx, AuthTrail, credential.User, "password.reset")
	return nil
}

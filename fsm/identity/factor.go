package identity

import (
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// SecondFactor is what makes the codes that a user shows beside the password. Each
// code works once.
type SecondFactor struct {
	User     store.ID   `cbor:"1,keyasint"`
	Secret   string     `cbor:"2,keyasint"`           // encrypted, in base32
	Since    store.Time `cbor:"3,keyasint,omitempty"` // in force, 0 until a code has proved that the user has it
	Step     uint64     `cbor:"4,keyasint,omitempty"` // of the latest code that was used: none up to it works again
	Recovery []string   `cbor:"5,keyasint,omitempty"` // keyed hashes of the recovery codes that are left
}

var factors = store.NewTable("identity.second_factors", func(f *SecondFactor) store.ID { return f.User })

// Code is one that the door has found right. Whether it was used before, state says.
type Code struct {
	Step     uint64 `cbor:"1,keyasint,omitempty"` // when an app showed it, in steps of 30 seconds
	Recovery string `cbor:"2,keyasint,omitempty"` // or the hash of a recovery code
}

// Rejections of the second factor.
var (
	ErrCodeRequired = fsm.Reject(fsm.Unauthenticated, "code_required")
	ErrWrongCode    = fsm.Reject(fsm.Invalid, "wrong_code")
	ErrFactorActive = fsm.Reject(fsm.Conflict, "second_factor_active")
	ErrWeakSession  = fsm.Reject(fsm.Forbidden, "second_factor_required")
	ErrStepUp       = fsm.Reject(fsm.Forbidden, "mfa_step_up_required") // the second factor was not given recently enough
)

// FactorOf returns the second factor of a user, one that is not in force yet too.
func FactorOf(r store.Reader, user store.ID) (SecondFactor, bool) { return factors.Get(r, user) }

// spend takes a code of a user whose second factor is in force, and returns since when
// it is; others need none. A code that was used before counts as a guess.
func spend(ctx *fsm.Context, user store.ID, a Attempt, code Code) (since store.Time, err error) {
	f, _ := FactorOf(ctx, user)
	switch {
	case f.Since == 0:
		return 0, nil
	case code == Code{}:
		return 0, ErrCodeRequired
	case !f.take(code):
		a.charge(ctx)
		return 0, fsm.Declined(ErrCodeRequired)
	}
	factors.Put(ctx, f)
	return f.Since, nil
}

// take uses a code up. It returns false for one that is used up already.
func (f *SecondFactor) take(code Code) bool {
	if code.Recovery == "" {
		fresh := code.Step > f.Step
		f.Step = max(f.Step, code.Step)
		return fresh
	}
	left := slices.DeleteFunc(slices.Clone(f.Recovery), func(hash string) bool { return hash == code.Recovery })
	fresh := len(left) < len(f.Recovery)
	f.Recovery = left
	return fresh
}

// NewFactor is the input of OfferFactor: the door has verified the password.
type NewFactor struct {
	Version uint64  `cbor:"1,keyasint"`
	Attempt Attempt `cbor:"2,keyasint"`
	Secret  string  `cbor:"3,keyasint"` // encrypted
}

// OfferFactor gives the acting user a second factor, which is in force once a code of
// it has come back. Until then another offer replaces it.
var OfferFactor = fsm.Command[NewFactor, fsm.Nothing]{
	Name: "identity.offer_factor/1", Rejects: fsm.Rejections{ErrAuthRequired, ErrTooManyGuesses, ErrBadCredentials, ErrFactorActive},
	Words: fsm.Words{Title: "Key for a second factor"},
}

func offerFactor(ctx *fsm.Context, c NewFactor) (fsm.Nothing, error) {
	u, err := actor(ctx)
	if err != nil {
		return fsm.Nothing{}, err
	}
	if _, err := proved(ctx, u, c.Version, c.Attempt); err != nil {
		return fsm.Nothing{}, err
	}
	if f, _ := FactorOf(ctx, u.ID); f.Since != 0 {
		return fsm.Nothing{}, ErrFactorActive
	}
	factors.Put(ctx, SecondFactor{User: u.ID, Secret: c.Secret})
	return fsm.Nothing{}, nil
}

// Confirmation is the input of ConfirmFactor.
type Confirmation struct {
	Attempt  Attempt  `cbor:"1,keyasint"`
	Secret   string   `cbor:"2,keyasint"` // as state has it, to which the code belongs
	Code     Code     `cbor:"3,keyasint"`
	Recovery []string `cbor:"4,keyasint"` // hashes of new recovery codes
}

// ConfirmFactor puts the second factor in force that the acting user was offered. The
// session counts as opened with it.
var ConfirmFactor = fsm.Command[Confirmation, fsm.Nothing]{
	Name: "identity.confirm_factor/1", Rejects: fsm.Rejections{ErrAuthRequired, ErrTooManyGuesses, ErrWrongCode},
	Words: fsm.Words{Title: "New second factor"},
}

func confirmFactor(ctx *fsm.Context, c Confirmation) (fsm.Nothing, error) {
	u, err := actor(ctx)
	if err != nil {
		return fsm.Nothing{}, err
	}
	if err := c.Attempt.due(ctx); err != nil {
		return fsm.Nothing{}, err
	}
	f, offered := FactorOf(ctx, u.ID)
	if !offered || f.Since != 0 || f.Secret != c.Secret {
		return fsm.Nothing{}, ErrWrongCode
	}
	f.Since, f.Step, f.Recovery = ctx.Now, c.Code.Step, c.Recovery
	factors.Put(ctx, f)
	s, _ := sessions.Get(ctx, store.ID(ctx.Actor.Session))
	s.Factor = f.Since
	sessions.Put(ctx, s)
	Audit(ctx, AuthTrail, u.ID, "mfa.enable")
	tell(ctx, Changed, Change{User: u.ID, Of: OfFactor})
	return fsm.Nothing{}, nil
}

// RemoveFactor ends the second factor of the acting user, whose password and code the
// door has verified. It is no mistake to have none.
var RemoveFactor = fsm.Command[Delete, fsm.Nothing]{
	Name: "identity.remove_factor/1", Rejects: fsm.Rejections{ErrAuthRequired, ErrTooManyGuesses, ErrBadCredentials, ErrCodeRequired},
}

func removeFactor(ctx *fsm.Context, c Delete) (fsm.Nothing, error) {
	u, err := confirmed(ctx, c)
	if err != nil {
		return fsm.Nothing{}, err
	}
	ForgetFactor(ctx, u.ID)
	return fsm.Nothing{}, nil
}

// ResetFactor ends the second factor of a user who has lost it, on the operator's word.
var ResetFactor = fsm.Command[Subject, Standing]{
	Name: "identity.reset_factor/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNoUser},
	Words: fsm.Words{
		RequestTitle: "Removal of a second factor",
		Act:          "remove the second factor of {user:User}",
		Group:        "access",
	},
	Guard: fsm.Guard[Subject]{Operators: fsm.Always[Subject]},
}

func resetFactor(ctx *fsm.Context, c Subject) (Standing, error) {
	u, err := subject(ctx, c)
	if err != nil {
		return Standing{}, err
	}
	noteRoles(ctx, u)
	ForgetFactor(ctx, u.ID)
	return StandingOf(ctx, u), nil
}

// ForgetFactor ends the second factor of a user. The caller has checked who asks.
func ForgetFactor(ctx *fsm.Context, user store.ID) {
	f, _ := FactorOf(ctx, user)
	factors.Delete(ctx, user)
	if f.Since != 0 {
		Audit(ctx, AuthTrail, user, "mfa.disable")
		closeChallenges(ctx, user, func(open Challenge) bool { return open.Kind == LoginChallenge })
		tell(ctx, Changed, Change{User: user, Of: OfFactor})
	}
}

package identity

import (
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// OTPLife is how long a mailed code of MyPayVerse holds. There no session opens before one
// has proved the address, in development neither.
const OTPLife = 10 * store.Minute

// ShortDigits is how many hexadecimal digits the ids of MyPayVerse have.
const ShortDigits = 24

// Rejections of one-time passwords.
var (
	ErrUnverified      = fsm.Reject(fsm.Forbidden, "otp_owed")
	ErrVerifiedAlready = fsm.Reject(fsm.Invalid, "otp_not_needed")
	ErrOTPLocked       = fsm.Reject(fsm.Limited, "otp_locked")
	ErrOTPExpired      = fsm.Reject(fsm.Invalid, "otp_expired")
)

func newUserID(ctx *fsm.Context, tenant string) store.ID {
	id := ctx.NewID("usr")
	if tenant == MyPayVerse {
		return id[:len("usr_")+ShortDigits]
	}
	return id
}

// Application is the input of Apply.
type Application struct {
	Register Register `cbor:"1,keyasint"`
	Profile  string   `cbor:"2,keyasint"` // encrypted
}

// Apply creates a user without a session, and mails the code for RedeemOTP.
var Apply = fsm.Command[Application, User]{
	Name: "identity.apply/1", Rejects: fsm.Rejections{ErrEmailTaken},
	Words: fsm.Words{Title: "Registration"},
}

func apply(ctx *fsm.Context, c Application) (User, error) {
	u, err := create(ctx, c.Register)
	if err != nil {
		return User{}, err
	}
	u.Profile = c.Profile
	users.Put(ctx, u)
	Audit(ctx, AuthTrail, u.ID, "register")
	return u, MailDue.Fire(ctx, letterTo(ctx, u, EmailCode, false))
}

// pace is when codes were asked for an address within the last hour, with an account or without.
type pace struct {
	Key   store.Bytes16 `cbor:"1,keyasint"`
	Asked []store.Time  `cbor:"2,keyasint"` // by the leader's clock, oldest first
}

var paced = store.NewPartitioned("identity.otp_requests", func(p *pace) store.Bytes16 { return p.Key })

const resendsPerHour = 5

// RequestOTP is RequestLetter at a pace: the first resend is free, then one a minute and five an hour.
var RequestOTP = fsm.Command[Request, fsm.Nothing]{Name: "identity.request_otp/1", Rejects: fsm.Rejections{ErrTooManyGuesses}}

func requestOTP(ctx *fsm.Context, c Request) (fsm.Nothing, error) {
	key, originals := c.Attempt.Account, 0
	if c.Kind == PasswordCode { // its first mail is no resend, and strangers do not use up the owner's
		key, originals = c.Attempt.Tallies()[0].Key, 1
	}
	row, _ := paced.Get(ctx, key)
	asked := slices.DeleteFunc(slices.Clone(row.Asked), func(at store.Time) bool {
		return at <= ctx.Clock.Add(-store.Hour) || at > ctx.Clock.Add(store.Hour)
	})
	var due store.Time
	switch resends := len(asked) - originals; {
	case resends >= resendsPerHour:
		due = asked[0].Add(store.Hour)
	case resends > 0:
		due = asked[len(asked)-1].Add(store.Minute)
	}
	if due > ctx.Clock {
		return fsm.Nothing{}, tooManyFor(int64(due - ctx.Clock))
	}
	paced.Put(ctx, ctx.Now, pace{key, append(asked, ctx.Clock)})
	paced.Drop(ctx, ctx.Now.Add(-store.Hour))
	return requestLetter(ctx, c)
}

// CheckOTP says why the latest code of a kind takes no answer any more.
func CheckOTP(r store.Reader, user store.ID, kind string, now store.Time) error {
	row, _ := challenged.Get(r, user)
	switch i := slices.IndexFunc(row.Open, func(c Challenge) bool { return c.Kind == kind }); {
	case i < 0:
		return nil
	case row.Open[i].Misses >= maxMisses:
		return ErrOTPLocked
	case row.Open[i].Until <= now:
		return ErrOTPExpired
	}
	return nil
}

// RedeemOTP proves an address by its code, and opens the first session.
var RedeemOTP = fsm.Command[Answer, LoggedIn]{
	Name: "identity.redeem_otp/1", Rejects: fsm.Rejections{ErrVerifiedAlready, ErrTooManyGuesses, ErrWrongCode, ErrSuspended},
}

func redeemOTP(ctx *fsm.Context, c Answer) (LoggedIn, error) {
	if u, _ := Active(ctx, ctx.Actor.Tenant, c.User); u.VerifiedAt != 0 {
		return LoggedIn{}, ErrVerifiedAlready
	}
	if err := c.Redeem(ctx, EmailCode); err != nil {
		return LoggedIn{}, err
	}
	u, _ := users.Get(ctx, c.User)
	if u.SuspendedAt != 0 {
		return LoggedIn{}, ErrSuspended
	}
	Audit(ctx, AuthTrail, u.ID, "login")
	return LoggedIn{User: u, Session: open(ctx, u, 0).ID, At: int64(ctx.Now)}, nil
}

// StartVerified is StartSession for a user who has proved the address.
var StartVerified = fsm.Command[Login, LoggedIn]{Name: "identity.start_verified/1", Rejects: StartSession.Rejects.And(ErrUnverified)}

func startVerified(ctx *fsm.Context, c Login) (LoggedIn, error) {
	done, err := startSession(ctx, c)
	if err == nil && done.User.VerifiedAt == 0 {
		return LoggedIn{}, ErrUnverified
	}
	return done, err
}

// ResetByOTP is Recover as a command.
var ResetByOTP = fsm.Command[Recovery, fsm.Nothing]{Name: "identity.reset_by_otp/1", Rejects: fsm.Rejections{ErrTooManyGuesses, ErrWrongCode}}

func resetByOTP(ctx *fsm.Context, c Recovery) (fsm.Nothing, error) {
	return fsm.Nothing{}, Recover(ctx, c)
}

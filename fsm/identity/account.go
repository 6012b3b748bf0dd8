package identity

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/store"
)

// Rejections of the account commands.
var (
	ErrEmailTaken     = fsm.Reject(fsm.Conflict, "email_already_exists")
	ErrBadCredentials = fsm.Reject(fsm.Unauthenticated, "invalid_credentials")
	ErrNoSession      = fsm.Reject(fsm.NotFound, "session_not_found")

	ErrRegistrationClosed = fsm.Reject(fsm.Forbidden, "registration_closed")
)

// Register is the input of RegisterUser. The password is already hashed, and Key
// has encrypted the name and the address.
type Register struct {
	Email   string        `cbor:"1,keyasint"` // keyed hash of the address
	Name    string        `cbor:"2,keyasint"`
	Hash    string        `cbor:"3,keyasint"` // of the password
	Visit   store.Bytes16 `cbor:"4,keyasint"` // see Attempt
	Address string        `cbor:"5,keyasint"`
	Key     WrappedKey    `cbor:"6,keyasint"`
}

// LoggedIn is a user with a fresh session.
type LoggedIn struct {
	User    User     `cbor:"1,keyasint"`
	Session store.ID `cbor:"2,keyasint"`
	At      int64    `cbor:"3,keyasint"` // log time in microseconds
}

// RegisterUser creates a user in the caller's tenant and opens a session.
var RegisterUser = fsm.Command[Register, LoggedIn]{
	Name: "identity.register/1", Rejects: fsm.Rejections{ErrEmailTaken, ErrRegistrationClosed},
	Words: fsm.Words{Title: "Registration"},
}

func register(ctx *fsm.Context, c Register) (LoggedIn, error) {
	if !settings.Registration.Of(ctx) {
		return LoggedIn{}, ErrRegistrationClosed
	}
	u, err := create(ctx, c)
	if err != nil {
		return LoggedIn{}, err
	}
	s := open(ctx, u, 0)
	Audit(ctx, AuthTrail, u.ID, "register")
	return LoggedIn{User: u, Session: s.ID, At: int64(ctx.Now)}, MailDue.Fire(ctx, Letter{User: u, Kind: VerifyAddress})
}

// SignUp creates a user without a session, and mails the code that proves their address.
// Where any address counts, it is proved at once.
func SignUp(ctx *fsm.Context, c Register) (User, error) {
	u, err := create(ctx, c)
	if err != nil {
		return User{}, err
	}
	Audit(ctx, AuthTrail, u.ID, "register")
	if anyAddress(ctx) {
		proveAddress(ctx, &u)
	}
	return u, MailDue.Fire(ctx, letterTo(ctx, u, EmailCode, false))
}

func create(ctx *fsm.Context, c Register) (User, error) {
	if !HasTenant(ctx, ctx.Actor.Tenant) {
		return User{}, ErrAuthRequired // nodes and operators belong to none
	}
	return createIn(ctx, ctx.Actor.Tenant, c)
}

func createIn(ctx *fsm.Context, tenant string, c Register) (User, error) {
	if _, taken := ByEmail(ctx, tenant, c.Email); taken {
		return User{}, ErrEmailTaken
	}
	u := User{ID: newUserID(ctx, tenant), Tenant: tenant, Email: c.Email, Address: c.Address, Name: c.Name, CreatedAt: ctx.Now}
	users.Put(ctx, u)
	Identified(ctx, u.ID)
	credentials.Put(ctx, Credential{User: u.ID, Hash: c.Hash, Version: 1, ChangedAt: ctx.Now, Visits: []store.Bytes16{c.Visit}})
	addDataKey(ctx, u.ID, c.Key)
	countUser(ctx, &u, 1)
	return u, nil
}

// Login is the input of StartSession: the door has verified the password
// against the credential of this version.
type Login struct {
	User    store.ID `cbor:"1,keyasint"`
	Version uint64   `cbor:"2,keyasint"`
	Attempt Attempt  `cbor:"3,keyasint"`
	Code    Code     `cbor:"4,keyasint,omitempty"`
}

// StartSession opens a session. It refuses when the credential has changed
// since the door looked.
var StartSession = fsm.Command[Login, LoggedIn]{
	Name: "identity.start_session/1", Rejects: fsm.Rejections{ErrTooManyGuesses, ErrBadCredentials, ErrCodeRequired, ErrSuspended},
	Words: fsm.Words{Title: "Sign-in"},
}

func startSession(ctx *fsm.Context, c Login) (LoggedIn, error) {
	u, _ := Active(ctx, ctx.Actor.Tenant, c.User)
	credential, err := proved(ctx, u, c.Version, c.Attempt)
	if err != nil {
		return LoggedIn{}, err
	}
	factor, err := spend(ctx, u.ID, c.Attempt, c.Code)
	if err != nil {
		return LoggedIn{}, err
	}
	if u.SuspendedAt != 0 {
		return LoggedIn{}, fsm.Declined(ErrSuspended) // the code stays used
	}
	if slices.Index(credential.Visits, c.Attempt.Visit) != 0 {
		credential.visited(c.Attempt.Visit)
		credentials.Put(ctx, credential)
	}
	s := open(ctx, u, factor)
	Audit(ctx, AuthTrail, u.ID, "login")
	return LoggedIn{User: u, Session: s.ID, At: int64(ctx.Now)}, nil
}

// proved returns the credential of a user whose password the door has verified, unless
// it has changed since or the guess was not due.
func proved(ctx *fsm.Context, u User, version uint64, a Attempt) (Credential, error) {
	if err := a.due(ctx); err != nil {
		return Credential{}, err
	}
	credential, known := CredentialOf(ctx, u)
	if !known || credential.Version != version {
		return Credential{}, ErrBadCredentials
	}
	return credential, nil
}

// Rename is the input of RenameUser.
type Rename struct {
	Name string `cbor:"1,keyasint"` // encrypted
}

// RenameUser changes the display name of the acting user.
var RenameUser = fsm.Command[Rename, User]{
	Name: "identity.rename/1", Rejects: fsm.Rejections{ErrAuthRequired},
	Words: fsm.Words{Title: "Change of a name"},
}

func rename(ctx *fsm.Context, c Rename) (User, error) {
	u, err := actor(ctx)
	if err != nil {
		return User{}, err
	}
	u.Name = c.Name
	users.Put(ctx, u)
	Identified(ctx, u.ID)
	Audit(ctx, AuthTrail, u.ID, "profile.update")
	return u, nil
}

// ChangePassword is the input of SetPassword: the door has verified the old
// password against the credential of this version and hashed the new one.
type ChangePassword struct {
	Version uint64  `cbor:"1,keyasint"`
	Hash    string  `cbor:"2,keyasint"`
	Attempt Attempt `cbor:"3,keyasint"`
}

// SetPassword replaces the acting user's password and ends all other sessions.
var SetPassword = fsm.Command[ChangePassword, fsm.Nothing]{
	Name: "identity.set_password/1", Rejects: fsm.Rejections{ErrAuthRequired, ErrTooManyGuesses, ErrBadCredentials},
}

func setPassword(ctx *fsm.Context, c ChangePassword) (fsm.Nothing, error) {
	u, err := actor(ctx)
	if err != nil {
		return fsm.Nothing{}, err
	}
	credential, err := proved(ctx, u, c.Version, c.Attempt)
	if err != nil {
		return fsm.Nothing{}, err
	}
	credential.replace(ctx, c.Hash)
	RevokeAll(ctx, u.ID, store.ID(ctx.Actor.Session))
	Audit(ctx, AuthTrail, u.ID, "password.change")
	return fsm.Nothing{}, nil
}

// replace gives a user another password.
func (c Credential) replace(ctx *fsm.Context, hash string) {
	c.Hash, c.Version, c.ChangedAt = hash, c.Version+1, ctx.Now
	credentials.Put(ctx, c)
	closeChallenges(ctx, c.User, func(open Challenge) bool { return open.Kind != EmailCode })
	tell(ctx, Changed, Change{User: c.User, Of: OfPassword})
}

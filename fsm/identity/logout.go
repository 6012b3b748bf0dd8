package identity

import (
	"coffer/fsm"
	"coffer/store"
)

// EndSession is the input of RevokeSession.
type EndSession struct {
	Session store.ID `cbor:"1,keyasint"`
	Action  string   `cbor:"2,keyasint"` // "logout" or "session.revoke", for the trail
}

// RevokeSession ends one of the acting user's sessions.
var RevokeSession = fsm.Command[EndSession, fsm.Nothing]{
	Name: "identity.revoke_session/1", Rejects: fsm.Rejections{ErrNoSession},
	Words: fsm.Words{Title: "Sign-out"},
}

func revokeSession(ctx *fsm.Context, c EndSession) (fsm.Nothing, error) {
	s, ok := sessions.Get(ctx, c.Session)
	if !ok || ctx.Actor.Kind != fsm.User || s.User != store.ID(ctx.Actor.ID) || s.RevokedAt != 0 {
		return fsm.Nothing{}, ErrNoSession
	}
	s.Revoke(ctx, c.Action)
	return fsm.Nothing{}, nil
}

// Revoked says how many sessions ended.
type Revoked struct {
	Count int64 `cbor:"1,keyasint"`
}

// RevokeOthers ends all sessions of the acting user but the current one.
var RevokeOthers = fsm.Command[fsm.Nothing, Revoked]{Name: "identity.revoke_others/1", Rejects: fsm.Rejections{ErrAuthRequired}}

func revokeOthers(ctx *fsm.Context, _ fsm.Nothing) (Revoked, error) {
	u, err := actor(ctx)
	if err != nil {
		return Revoked{}, err
	}
	count := RevokeAll(ctx, u.ID, store.ID(ctx.Actor.Session))
	Audit(ctx, AuthTrail, u.ID, "logout-all", fsm.Number("revokedCount", count))
	return Revoked{Count: count}, nil
}

// Delete is the input of DeleteAccount: the door has verified the password
// against the credential of this version.
type Delete struct {
	Version uint64  `cbor:"1,keyasint"`
	Attempt Attempt `cbor:"2,keyasint"`
	Code    Code    `cbor:"3,keyasint,omitempty"`
}

// DeleteAccount removes what identifies the acting user and ends all sessions.
// History stays. Other domains follow through AccountDeleted.
var DeleteAccount = fsm.Command[Delete, fsm.Nothing]{
	Name: "identity.delete_account/1", Rejects: fsm.Rejections{ErrAuthRequired, ErrTooManyGuesses, ErrBadCredentials, ErrCodeRequired},
}

// AccountDeleted tells other domains in the same batch.
var AccountDeleted = fsm.NewHook[store.ID]("identity.account_deleted")

// confirmed returns the acting user, who has given password and code again.
func confirmed(ctx *fsm.Context, c Delete) (User, error) {
	u, err := actor(ctx)
	if err != nil {
		return User{}, err
	}
	if _, err := proved(ctx, u, c.Version, c.Attempt); err != nil {
		return User{}, err
	}
	_, err = spend(ctx, u.ID, c.Attempt, c.Code)
	return u, err
}

func deleteAccount(ctx *fsm.Context, c Delete) (fsm.Nothing, error) {
	u, err := confirmed(ctx, c)
	if err != nil {
		return fsm.Nothing{}, err
	}
	return fsm.Nothing{}, Remove(ctx, u)
}

// Remove deletes a user who is not enrolled. The caller has checked who asks.
func Remove(ctx *fsm.Context, u User) error {
	u.Email, u.Address, u.Name, u.DeletedAt = "", "", "", ctx.Now
	users.Put(ctx, u)
	credentials.Delete(ctx, u.ID)
	factors.Delete(ctx, u.ID)
	closeChallenges(ctx, u.ID, func(Challenge) bool { return true })
	if missed.Has(ctx, u.ID) {
		missed.Delete(ctx, u.ID)
	}
	forgetGrants(ctx, u.ID)
	forgetKeys(ctx, u)
	forgetAddresses(ctx, u.ID)
	RevokeAll(ctx, u.ID, "")
	countUser(ctx, &u, -1)
	Audit(ctx, AuthTrail, u.ID, "account.delete")
	if err := AccountDeleted.Fire(ctx, u.ID); err != nil {
		return err
	}
	return eraseData(ctx, u.ID)
}

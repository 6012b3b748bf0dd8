package member

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Lease is how long the sessions of a member last (OWASP ASVS 3.3).
func (m Member) Lease() identity.Lease {
	if m.Staff() {
		return identity.Lease{Idle: 30 * store.Minute, Longest: 12 * store.Hour}
	}
	return identity.Lease{Idle: store.Day, Longest: 30 * store.Day}
}

func leaseOf(r store.Reader, user store.ID) identity.Lease {
	m, _ := Get(r, user)
	return m.Lease()
}

// SignedIn is a member with a live session.
type SignedIn struct {
	Member  Member           `cbor:"1,keyasint"`
	Session identity.Session `cbor:"2,keyasint"`
	Nonce   int64            `cbor:"3,keyasint,omitempty"` // of the challenge that LogIn answers in their place
}

func signedIn(ctx *fsm.Context, s identity.Session, err error) (SignedIn, error) {
	if err != nil {
		return SignedIn{}, err
	}
	return SignedIn{Member: current(ctx, s.User), Session: s}, followRole(ctx, s.User)
}

// LogIn opens a session, or challenges who owes a code.
var LogIn = fsm.Command[identity.Login, SignedIn]{Name: "member.log_in/1", Rejects: identity.StartSession.Rejects}

func logIn(ctx *fsm.Context, c identity.Login) (SignedIn, error) {
	s, challenge, err := leaseOf(ctx, c.User).Start(ctx, c)
	if challenge.Nonce != 0 {
		return SignedIn{Nonce: challenge.Nonce}, nil
	}
	return signedIn(ctx, s, err)
}

// FinishLogin opens the session of who answers the challenge of LogIn.
var FinishLogin = fsm.Command[identity.Answer, SignedIn]{
	Name: "member.finish_login/1", Rejects: fsm.Rejections{identity.ErrAuthRequired, identity.ErrTooManyGuesses, identity.ErrCodeRequired},
}

func finishLogin(ctx *fsm.Context, c identity.Answer) (SignedIn, error) {
	s, err := leaseOf(ctx, c.User).Finish(ctx, c)
	return signedIn(ctx, s, err)
}

// Refresh prolongs a session, see identity.Lease.Refresh.
var Refresh = fsm.Command[identity.RefreshToken, SignedIn]{
	Name: "member.refresh/1", Rejects: fsm.Rejections{identity.ErrAuthRequired, identity.ErrTokenReused},
	Words: fsm.Words{Title: "New token"},
}

func refresh(ctx *fsm.Context, c identity.RefreshToken) (SignedIn, error) {
	s, _ := identity.FindSession(ctx, ctx.Actor.Tenant, c.Session)
	s, err := leaseOf(ctx, s.User).Refresh(ctx, c)
	return signedIn(ctx, s, err)
}

// EndSession ends a session of the acting user, or that of a refresh token which the door has
// verified. To end it again changes nothing.
var EndSession = fsm.Command[identity.EndSession, identity.Session]{Name: "member.end_session/1", Rejects: fsm.Rejections{identity.ErrNoSession}}

func endSession(ctx *fsm.Context, c identity.EndSession) (identity.Session, error) {
	s, known := identity.FindSession(ctx, ctx.Actor.Tenant, c.Session)
	if !known || ctx.Actor.Kind != fsm.Anonymous && s.User != store.ID(ctx.Actor.ID) {
		return identity.Session{}, identity.ErrNoSession
	}
	if s.RevokedAt == 0 {
		s.Revoke(ctx, c.Action)
	}
	return s, nil
}

// EndSessions ends all sessions of the acting user, the current one too.
var EndSessions = fsm.Command[fsm.Nothing, identity.Revoked]{Name: "member.end_sessions/1", Rejects: fsm.Rejections{identity.ErrAuthRequired}}

func endSessions(ctx *fsm.Context, _ fsm.Nothing) (identity.Revoked, error) {
	if ctx.Actor.Kind != fsm.User {
		return identity.Revoked{}, identity.ErrAuthRequired
	}
	user := store.ID(ctx.Actor.ID)
	count := identity.RevokeAll(ctx, user, "")
	identity.Audit(ctx, identity.AuthTrail, user, "logout-all", fsm.Number("revokedCount", count))
	return identity.Revoked{Count: count}, nil
}

package identity

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/store"
)

// Lease is how long a session lasts, in microseconds.
type Lease struct {
	Idle    int64 // after its last refresh
	Longest int64 // after login
}

// Live tells that a session is neither revoked nor expired.
func (s *Session) Live(now store.Time) bool {
	return s.RevokedAt == 0 && (s.ExpiresAt == 0 || now < s.ExpiresAt)
}

// FindSession returns a session of a tenant, live or not.
func FindSession(r store.Reader, tenant string, id store.ID) (Session, bool) {
	s, ok := sessions.Get(r, id)
	if !ok || s.Tenant != tenant {
		return Session{}, false
	}
	return s, true
}

func (l Lease) end(ctx *fsm.Context, s *Session) store.Time {
	end := min(ctx.Clock.Add(l.Idle), s.CreatedAt.Add(l.Longest))
	return min(end, cmp.Or(s.Until, end))
}

func (l Lease) renew(ctx *fsm.Context, s *Session) {
	s.RefreshedAt, s.ExpiresAt = ctx.Clock, l.end(ctx, s)
	sessions.Put(ctx, *s)
}

// Impose shortens the sessions of a user that would outlast the lease.
func (l Lease) Impose(ctx *fsm.Context, u User) {
	for _, s := range slices.Collect(Sessions(ctx, u.Tenant, u.ID)) {
		if end := l.end(ctx, &s); s.Live(end) {
			s.ExpiresAt = end
			sessions.Put(ctx, s)
		}
	}
}

// Start opens a session like StartSession. Who owes a code gets a challenge in its place.
func (l Lease) Start(ctx *fsm.Context, c Login) (Session, Challenge, error) {
	in, err := startSession(ctx, c)
	if ErrCodeRequired.Is(err) && c.Code == (Code{}) {
		if u, _ := users.Get(ctx, c.User); u.SuspendedAt != 0 {
			return Session{}, Challenge{}, ErrSuspended
		}
		return Session{}, challenge(ctx, c.User, LoginChallenge), nil
	}
	if err != nil {
		return Session{}, Challenge{}, err
	}
	s, _ := sessions.Get(ctx, in.Session)
	if s.Factor != 0 {
		s.FactorAt = ctx.Clock
	}
	l.renew(ctx, &s)
	return s, Challenge{}, nil
}

// Finish opens the session of who answers the challenge of Start with a code.
func (l Lease) Finish(ctx *fsm.Context, a Answer) (Session, error) {
	u, open := a.addressee(ctx, LoginChallenge)
	if !open || u.SuspendedAt != 0 || a.Code == (Code{}) {
		return Session{}, ErrAuthRequired
	}
	credential, _ := CredentialOf(ctx, u) // a new one would have closed the challenge
	s, _, err := l.Start(ctx, Login{User: u.ID, Version: credential.Version, Attempt: a.Attempt, Code: a.Code})
	if err != nil {
		miss(ctx, u.ID, a.Nonce)
		return Session{}, err
	}
	a.close(ctx)
	return s, nil
}

// RefreshToken is what one says whose signature the door has verified.
type RefreshToken struct {
	Session   store.ID `cbor:"1,keyasint"`
	Refreshes uint64   `cbor:"2,keyasint,omitempty"` // of the session when it was issued
}

// ErrTokenReused answers an old refresh token. Two hold the session then, so it has ended.
var ErrTokenReused = fsm.Reject(fsm.Unauthenticated, "refresh_token_reused")

const (
	refreshGrace = 10 * store.Second
	tokenReused  = "session.token_reused"
)

// Refresh prolongs a session and replaces its token. For ten seconds the one before gets
// the same answer: a second tab or a lost answer logs nobody out.
func (l Lease) Refresh(ctx *fsm.Context, t RefreshToken) (Session, error) {
	s, known := FindSession(ctx, ctx.Actor.Tenant, t.Session)
	switch {
	case !known || !s.Live(ctx.Clock) || l.end(ctx, &s) <= ctx.Clock:
		return Session{}, ErrAuthRequired
	case t.Refreshes >= s.Refreshes: // more, if a backup was restored
		s.Refreshes = t.Refreshes + 1
		l.renew(ctx, &s)
	case t.Refreshes+1 < s.Refreshes || ctx.Clock > s.RefreshedAt.Add(refreshGrace):
		s.Revoke(ctx, tokenReused)
		return Session{}, fsm.Declined(ErrTokenReused)
	}
	return s, nil
}

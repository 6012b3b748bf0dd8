package identity

import (
	"cmp"
	"iter"

	"coffer/fsm"
	"coffer/store"
)

// Session is one login. A token is good while its session is.
type Session struct {
	ID         store.ID   `cbor:"1,keyasint"`
	User       store.ID   `cbor:"2,keyasint"`
	Tenant     string     `cbor:"3,keyasint"`
	CreatedAt  store.Time `cbor:"4,keyasint"`
	LastActive store.Time `cbor:"5,keyasint"`           // to a few minutes
	From       string     `cbor:"6,keyasint,omitempty"` // see fsm.Actor
	RevokedAt  store.Time `cbor:"7,keyasint,omitempty"`
	// Factor is since when the second factor is in force that has opened it, 0 without.
	Factor store.Time `cbor:"8,keyasint,omitempty"`
	// What only sessions under a Lease have. Times are those of the leader's clock.
	ExpiresAt   store.Time `cbor:"9,keyasint,omitempty"`
	RefreshedAt store.Time `cbor:"10,keyasint,omitempty"`
	Refreshes   uint64     `cbor:"11,keyasint,omitempty"` // its refresh token is derived from this number
	FactorAt    store.Time `cbor:"12,keyasint,omitempty"` // when it last showed the second factor
	// Until is the latest end of a session of single sign-on, and 0 for all others.
	Until store.Time `cbor:"13,keyasint,omitempty" since:"2"`
}

var (
	sessions       = store.NewTable("identity.sessions", func(s *Session) store.ID { return s.ID })
	sessionsByUser = store.AddIndex(sessions, "user", func(s *Session) (store.Pair[store.ID, store.Newest], bool) {
		return store.PairOf(s.User, store.Newest(s.CreatedAt)), true
	})
)

// ErrAuthRequired answers an actor whose session does not hold.
var ErrAuthRequired = fsm.Reject(fsm.Unauthenticated, "auth_required")

// Authorize checks in one view that an actor's session holds, and that it is one
// of the actor's tenant. Actors without a session are none of its business.
func Authorize(r store.Reader, who fsm.Actor) error { return AuthorizeAt(r, who, 0) }

// AuthorizeAt also refuses a session whose lease has run out at a time.
func AuthorizeAt(r store.Reader, who fsm.Actor, now store.Time) error {
	if who.Kind != fsm.User {
		return nil
	}
	s, ok := sessions.Get(r, store.ID(who.Session))
	if !ok || !s.Live(now) || s.User != store.ID(who.ID) || s.Tenant != who.Tenant {
		return ErrAuthRequired
	}
	return nil
}

// activityStep is how exact LastActive is: one write per step, not per request.
const activityStep = 5 * store.Minute

// before refuses every command of a session or a key that does not hold, and of
// callers from no tenant.
func before(ctx *fsm.Context) error {
	switch ctx.Actor.Kind {
	case fsm.Node, fsm.Operator:
		return nil
	case fsm.Key:
		if ctx.HandlerChecksKey() && !legacyChecksEveryKeyFirst(ctx) {
			return nil
		}
		return useKey(ctx, ctx.Actor)
	case fsm.Anonymous, fsm.Service:
		if !HasTenant(ctx, ctx.Actor.Tenant) {
			return ErrAuthRequired
		}
		return nil
	}
	if ctx.Actor.Key != "" {
		if err := AuthorizeEnrolled(ctx, ctx.Actor, ctx.Now); err != nil {
			return err
		}
		return useKey(ctx, keyBehind(ctx.Actor))
	}
	if err := AuthorizeAt(ctx, ctx.Actor, ctx.Clock); err != nil {
		return err
	}
	s, _ := sessions.Get(ctx, store.ID(ctx.Actor.Session))
	if s.LastActive.Add(activityStep) <= ctx.Now {
		s.LastActive = ctx.Now
		sessions.Put(ctx, s)
	}
	return nil
}

// Sessions visits the sessions of a tenant's user, newest first.
func Sessions(r store.Reader, tenant string, user store.ID) iter.Seq[Session] {
	return func(yield func(Session) bool) {
		for _, s := range sessionsByUser.Scan(r, user, nil) {
			if s.Tenant != tenant || !yield(s) {
				return
			}
		}
	}
}

// SessionsAfter is Sessions from a cursor on.
func SessionsAfter(r store.Reader, tenant string, user store.ID, after store.Cursor) iter.Seq2[store.Cursor, Session] {
	return func(yield func(store.Cursor, Session) bool) {
		for cursor, s := range sessionsByUser.Scan(r, user, after) {
			if s.Tenant != tenant || !yield(cursor, s) {
				return
			}
		}
	}
}

// MaxSessions is how many sessions of a user are kept, open or not. A login
// beyond forgets one that has ended; if none has, it ends the oldest.
const MaxSessions = 100

// open starts a session for the actor's address and program.
func open(ctx *fsm.Context, u User, factor store.Time) Session {
	forgetSession(ctx, u.ID)
	s := Session{
		ID: ctx.NewID("ses"), User: u.ID, Tenant: u.Tenant,
		CreatedAt: ctx.Now, LastActive: ctx.Now, From: ctx.Actor.From, Factor: factor,
	}
	sessions.Put(ctx, s)
	return s
}

// forgetSession forgets one if a user has as many as are kept.
func forgetSession(ctx *fsm.Context, user store.ID) {
	var kept int
	var oldest, ended store.ID
	for _, s := range sessionsByUser.Scan(ctx, user, nil) { // newest first
		kept, oldest = kept+1, s.ID
		if !s.Live(ctx.Clock) {
			ended = s.ID
		}
	}
	if kept >= MaxSessions {
		sessions.Delete(ctx, cmp.Or(ended, oldest))
	}
}

// RevokeAll ends a user's sessions except one; it returns how many were live.
func RevokeAll(ctx *fsm.Context, user, except store.ID) (live int64) {
	var open []Session
	for _, s := range sessionsByUser.Scan(ctx, user, nil) {
		if s.RevokedAt == 0 && s.ID != except {
			open = append(open, s)
		}
	}
	for _, s := range open {
		if s.end(ctx, "") {
			live++
		}
	}
	return live
}

// Revoke ends a session, and says why on the trail of its user.
func (s *Session) Revoke(ctx *fsm.Context, action string) {
	s.end(ctx, action)
	Audit(ctx, AuthTrail, s.User, action, fsm.Text("sessionId", string(s.ID)))
}

func (s *Session) end(ctx *fsm.Context, action string) (wasLive bool) {
	wasLive = s.Live(ctx.Clock)
	s.RevokedAt = ctx.Now
	sessions.Put(ctx, *s)
	if wasLive {
		tell(ctx, SessionEnded, Ending{Session: *s, Reused: action == tokenReused})
	}
	return wasLive
}

package member

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

// save stores an account, and records what has changed.
func (a *account) save(ctx *fsm.Context, change string) {
	accounts.Put(ctx, *a)
	history.Record(ctx, history.Event{
		Kind: history.AccountUpdated, Object: a.User, Owner: a.User, Status: string(a.Status),
		Facts: []fsm.Detail{fsm.Text("change", change), fsm.Text("role", a.Role)},
	})
}

func userChanged(ctx *fsm.Context, c identity.Change) error {
	a, ours := accounts.Get(ctx, c.User)
	if !ours {
		return nil
	}
	if c.Of != identity.OfRole {
		a.save(ctx, c.Of)
	}
	if c.Granted != "" {
		identity.GrantOnly(ctx, c.User, c.Granted)
	}
	if c.Of == identity.OfFactor && ctx.Actor.Kind == fsm.Operator {
		bar(ctx, c.User)
	}
	return followRole(ctx, c.User)
}

// followRole records a new role. Operators and settings are never refused, or nobody might
// get in: what a customer has then waits until they are one again.
func followRole(ctx *fsm.Context, user store.ID) error {
	a, ours := accounts.Get(ctx, user)
	m, before := a.member(ctx), a.Role
	if !ours || m.Role == before {
		return nil
	}
	a.Role = m.Role
	a.save(ctx, identity.OfRole)
	m.Lease().Impose(ctx, m.User)
	if before == rbac.Customer && Leaving.Fire(ctx, user) == nil {
		return Left.Fire(ctx, user)
	}
	return nil
}

// follow records that a user has come into the status.
func (s Status) follow(ctx *fsm.Context, user store.ID) error {
	if a, ours := accounts.Get(ctx, user); ours {
		a.Status = s
		a.save(ctx, "status")
	}
	return nil
}

func userSuspended(ctx *fsm.Context, s identity.Suspension) error {
	if s.Suspended {
		return Suspended.follow(ctx, s.User)
	}
	return Active.follow(ctx, s.User)
}

func sessionEnded(ctx *fsm.Context, e identity.Ending) error {
	if !accounts.Has(ctx, e.Session.User) {
		return nil
	}
	reason := "revoked"
	if e.Reused {
		reason = history.TokenReused
	}
	history.Record(ctx, history.Event{
		Kind: history.SessionRevoked, Object: e.Session.User, Owner: e.Session.User, Status: "revoked",
		Facts: []fsm.Detail{fsm.Text("session_id", string(e.Session.ID)), fsm.Text("reason", reason)},
	})
	return nil
}

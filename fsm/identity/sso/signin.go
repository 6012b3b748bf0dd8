package sso

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/settings"
	"coffer/store"
)

// Arrival is the input of SignIn. Its first three members are keyed hashes.
type Arrival struct {
	Token     store.Bytes16      `cbor:"1,keyasint"`
	Person    store.Bytes16      `cbor:"2,keyasint"` // of issuer and subject
	Visit     store.Bytes16      `cbor:"3,keyasint"` // of the provider's session; zero if it names none
	Assurance identity.Assurance `cbor:"4,keyasint"`
	Links     []identity.Link    `cbor:"5,keyasint,omitempty"` // a tenant without one gives no role
}

// Opened is the session of a person in one tenant.
type Opened struct {
	Tenant  string   `cbor:"1,keyasint"`
	User    store.ID `cbor:"2,keyasint"`
	Session store.ID `cbor:"3,keyasint"`
}

// Arrived is the result of SignIn.
type Arrived struct {
	Opened []Opened   `cbor:"1,keyasint"`
	Until  store.Time `cbor:"2,keyasint"`           // when they all end
	Weak   []string   `cbor:"3,keyasint,omitempty"` // tenants that stay shut for want of a second factor
}

// ErrNoRole refuses somebody whose groups give no role.
var ErrNoRole = fsm.Reject(fsm.Forbidden, "sso_no_role")

// SignIn gives a person exactly the roles of their links, in all tenants, and opens a session
// wherever they have one. The roles follow even if no session opens, except during a suspension.
var SignIn = fsm.Command[Arrival, Arrived]{
	Name: "sso.sign_in/1", Since: 2, Rejects: fsm.Rejections{ErrTokenUsed, identity.ErrSuspended, ErrNoRole, identity.ErrWeakSession},
}

func signIn(ctx *fsm.Context, c Arrival) (Arrived, error) {
	if tokens.Has(ctx, c.Token) {
		return Arrived{}, ErrTokenUsed
	}
	if slices.ContainsFunc(identity.PersonOf(c.Person).Users(ctx), func(u identity.User) bool { return u.SuspendedAt != 0 }) {
		return Arrived{}, identity.ErrSuspended
	}
	done := Arrived{Until: ctx.Clock.Add(settings.SSOSession.Of(ctx))}
	for _, tenant := range identity.StaffTenants {
		if err := c.enter(ctx, c.link(tenant, ctx.Version), &done); err != nil {
			return Arrived{}, err
		}
	}
	token{Hash: c.Token, Visit: cmp.Or(c.Visit, c.Person), Opened: done.Opened, KeepUntil: done.Until}.keep(ctx)
	switch {
	case len(done.Opened) > 0:
		return done, nil
	case len(done.Weak) > 0:
		return Arrived{}, fsm.Declined(identity.ErrWeakSession)
	}
	return Arrived{}, fsm.Declined(ErrNoRole)
}

// link has only roles that the tenant knows in a version, and of VirtuOZ the one that counts there.
// So a group that gives a later role locks nobody out during an upgrade.
func (c *Arrival) link(tenant string, version uint32) identity.Link {
	at := slices.IndexFunc(c.Links, func(l identity.Link) bool { return l.Tenant == tenant })
	if at < 0 {
		return identity.Link{Tenant: tenant}
	}
	l, known := c.Links[at], identity.RoleNamesAt(tenant, version)
	if tenant == identity.VirtuOZ {
		known = slices.Clone(rbac.Roles[1:]) // all but the customer's, the one that wins last
	}
	l.Roles = slices.DeleteFunc(known, func(role string) bool { return !slices.Contains(l.Roles, role) })
	if tenant == identity.VirtuOZ {
		l.Roles = l.Roles[max(0, len(l.Roles)-1):]
	}
	return l
}

// enter does the part of one tenant, as a visitor of that tenant.
func (c *Arrival) enter(ctx *fsm.Context, l identity.Link, done *Arrived) error {
	defer func(asking fsm.Actor) { ctx.Actor = asking }(ctx.Actor)
	ctx.Actor = fsm.Actor{Tenant: l.Tenant, From: l.From}
	u, there := identity.PersonOf(c.Person).Follow(ctx, l)
	if !there {
		return nil
	}
	if len(l.Roles) > 0 {
		if s, opened := c.Assurance.Open(ctx, u, done.Until); opened {
			done.Opened = append(done.Opened, Opened{u.Tenant, u.ID, s.ID})
		} else {
			done.Weak = append(done.Weak, u.Tenant)
		}
	}
	if u.Tenant == identity.VirtuOZ {
		return member.FollowLinked(ctx, u)
	}
	return nil
}

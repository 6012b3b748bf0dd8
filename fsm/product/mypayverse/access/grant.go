package access

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/outbox"
	"coffer/store"
)

// Grant is the role of a person or a key in a customer.
type Grant struct {
	ID        store.ID   `cbor:"1,keyasint"`
	Customer  store.ID   `cbor:"2,keyasint"`
	Holder    store.ID   `cbor:"3,keyasint"` // a user or a key
	Role      Role       `cbor:"4,keyasint"`
	By        store.ID   `cbor:"5,keyasint"` // of two people the second, who alone sees a key
	CreatedAt store.Time `cbor:"6,keyasint"`
	// IsKeyOfTwo says that two people have issued the key, so that it does not count as an administrator's own.
	IsKeyOfTwo bool `cbor:"7,keyasint,omitempty" since:"6"`
}

var (
	grants     = store.NewTable("access.grants", func(g *Grant) store.Pair[store.ID, store.ID] { return store.PairOf(g.Holder, g.Customer) })
	byCustomer = store.AddIndex(grants, "customer", func(g *Grant) (store.Pair[store.ID, store.Newest], bool) {
		return store.PairOf(g.Customer, store.Newest(g.CreatedAt)), true
	})
)

// MaxGrants is how many people and keys a customer has.
const MaxGrants = identity.MaxKeys

// Scope is that of all keys of customers; their role says the rest.
const Scope = "customer"

// Rejections of changes of access.
var (
	ErrNoGrant   = fsm.Reject(fsm.NotFound, "access_not_found")
	ErrLastOwner = fsm.Reject(fsm.Invalid, "last_owner")
	ErrRole      = fsm.Reject(fsm.Invalid, "access_role_invalid")
	ErrFull      = fsm.Reject(fsm.Invalid, "access_full")
)

// Grants lists those of a customer, newest first.
func Grants(r store.Reader, customer store.ID) []Grant {
	all, _ := store.Collect(byCustomer.Scan(r, customer, nil), MaxGrants)
	return all
}

// NewGrant is the input of GrantAccess.
type NewGrant struct {
	Customer    store.ID        `cbor:"1,keyasint"`
	Role        Role            `cbor:"2,keyasint"`
	Email       string          `cbor:"3,keyasint,omitempty"` // keyed hash; empty for a key
	Key         identity.NewKey `cbor:"4,keyasint"`
	Fingerprint string          `cbor:"5,keyasint,omitempty"` // of the name and the end of a key
}

// Granted is the result of GrantAccess.
type Granted struct {
	Grant   Grant        `cbor:"1,keyasint"`
	Key     identity.Key `cbor:"2,keyasint"`
	Waiting bool         `cbor:"3,keyasint,omitempty"` // for a second person; nothing was granted
}

// GrantAccess makes a key, or gives a person a role in place of the one they have. A second
// owner who grants a person the role that they have confirms them, see Apart.
var GrantAccess = fsm.Command[NewGrant, Granted]{
	Name: "access.grant/1", Rejects: Refusals.And(ErrRole, identity.ErrNoUser, ErrLastOwner, ErrFull),
	Words: fsm.Words{Title: "New access", Act: "grant the role {Role} at {customer:Customer}{grantee:Customer}", Group: "access"},
}

func grant(ctx *fsm.Context, c NewGrant) (done Granted, err error) {
	if err := Require(ctx, ctx.Actor, c.Customer, Own); err != nil {
		return done, err
	}
	g, err := c.present(ctx)
	all := Grants(ctx, c.Customer)
	switch {
	case err != nil:
		return done, err
	case g.Role == c.Role:
		confirm(ctx, g)
		return Granted{Grant: g}, nil
	case g.ID == "" && len(all) >= MaxGrants:
		return done, ErrFull
	case g.Role == Owner && owners(all) == 1:
		return done, ErrLastOwner
	}
	firstOwner := c.Role == Owner && owners(all) == 0
	byTwo := c.Role.May(Decide) && !firstOwner && TwoPeople(ctx)
	if c.Role.May(Pay|Decide) && ActsForAdministrator(ctx, ctx.Actor, c.Customer) {
		byTwo = true
	}
	if byTwo && !agree(ctx, c.Customer, "grant "+string(c.Role)+" "+c.Email+" "+c.Fingerprint, mayAdmitTogether) {
		return Granted{Waiting: true}, nil
	}
	if c.Email == "" {
		c.Key.Scopes = []string{Scope}
		done.Key, err = identity.AddKey(ctx, c.Key, identity.Key{Tenant: string(c.Customer), Exposure: exposure(ctx)})
		if err != nil {
			return Granted{}, ErrFull
		}
		g.Holder, g.ID = done.Key.ID, grantID(done.Key.ID, c.Key.Prefix)
		g.IsKeyOfTwo = byTwo && administratorsTakeTwo(ctx)
	} else {
		noteSponsor(ctx, c.Customer, g.Holder, c.Role, byTwo)
	}
	g.ID, g.Customer, g.CreatedAt = cmp.Or(g.ID, NewID(ctx)), c.Customer, cmp.Or(g.CreatedAt, ctx.Now)
	g.Role, g.By = c.Role, store.ID(ctx.Actor.ID)
	grants.Put(ctx, g)
	g.audit(ctx, "access.grant")
	done.Grant = g
	return done, nil
}

// present is what the person has now. Of a newcomer it only names the holder, of a key nothing.
func (c *NewGrant) present(r store.Reader) (Grant, error) {
	switch {
	case !c.Role.May(Read), c.Email == "" && c.Role == Owner:
		return Grant{}, ErrRole.With(fsm.Text("field", "role"))
	case c.Email == "":
		return Grant{}, nil
	}
	u, _ := identity.ByEmail(r, identity.MyPayVerse, c.Email)
	if u.VerifiedAt == 0 {
		return Grant{}, identity.ErrNoUser
	}
	g, _ := grants.Get(r, store.PairOf(u.ID, c.Customer))
	g.Holder = u.ID
	return g, nil
}

// Revocation is the input of RevokeAccess.
type Revocation struct {
	Customer store.ID `cbor:"1,keyasint"`
	Grant    store.ID `cbor:"2,keyasint"`
}

// RevokeAccess takes a person's role, or ends a key for good.
var RevokeAccess = fsm.Command[Revocation, fsm.Nothing]{
	Name: "access.revoke/1", Rejects: Refusals.And(ErrNoGrant, ErrLastOwner),
	Words: fsm.Words{Title: "Removal of access", Act: "revoke the access {Grant} at {customer:Customer}", Group: "access"},
}

func revoke(ctx *fsm.Context, c Revocation) (none fsm.Nothing, err error) {
	if err := Require(ctx, ctx.Actor, c.Customer, Own); err != nil {
		return none, err
	}
	all := Grants(ctx, c.Customer)
	i := slices.IndexFunc(all, func(g Grant) bool { return g.ID == c.Grant })
	switch {
	case i < 0:
		return none, ErrNoGrant
	case all[i].Role == Owner && owners(all) == 1:
		return none, ErrLastOwner
	}
	k, isKey := identity.FindKey(ctx, all[i].Holder)
	if !isKey {
		noteSponsor(ctx, c.Customer, all[i].Holder, "", false)
	}
	grants.Delete(ctx, store.PairOf(all[i].Holder, c.Customer))
	all[i].audit(ctx, "access.revoke")
	outbox.StopHeldBy(ctx, string(c.Customer), all[i].Holder)
	if isKey && k.RevokedAt == 0 {
		_, err = identity.EndTenantKey(ctx, k.Tenant, k.ID)
	}
	return none, err
}

func owners(all []Grant) (count int) {
	for _, g := range all {
		if g.Role == Owner {
			count++
		}
	}
	return count
}

func (g *Grant) audit(ctx *fsm.Context, action string) {
	identity.Audit(ctx, identity.AuthTrail, store.ID(ctx.Actor.ID), action,
		fsm.Text("customerId", string(g.Customer)), fsm.Text("holder", string(g.Holder)), fsm.Text("role", string(g.Role)))
}

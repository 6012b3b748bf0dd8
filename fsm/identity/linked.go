package identity

import (
	"encoding/hex"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/store"
)

// Person identifies somebody who signs in through the bank's identity provider (single sign-on). In each tenant in which
// the person has had a role, one user represents them. Such a user is called a linked user, and its id begins with this
// string.
type Person string

// PersonOf derives a Person from the keyed hash of the OpenID Connect issuer and subject.
func PersonOf(hash store.Bytes16) Person {
	return Person("usr_" + hex.EncodeToString(hash[:ShortDigits/2]))
}

// StaffTenants are the tenants whose staff sign in to the console.
var StaffTenants = []string{AEVION, VirtuOZ, MyPayVerse}

// In returns the id of the person's user in one of StaffTenants. The id does not depend on the state, so a person can never
// get a second user in a tenant and use it to approve the first user's requests.
func (p Person) In(tenant string) store.ID {
	switch tenant {
	case AEVION:
		return store.ID(p + "00000001")
	case VirtuOZ:
		return store.ID(p + "00000002")
	}
	return store.ID(p)
}

// Users lists the person's users that are not deleted.
func (p Person) Users(r store.Reader) (all []User) {
	for _, tenant := range StaffTenants {
		if u, ok := Active(r, tenant, p.In(tenant)); ok {
			all = append(all, u)
		}
	}
	return all
}

// linkMark is the prefix of a linked user's Email field, which for other users holds the hash of an e-mail address. No hash
// has this prefix, so a lookup by address never finds a linked user, and a setting that lists addresses never gives one a
// role.
const linkMark = "sso:"

// Person returns the person whom a linked user represents. It is empty for all other users, and for deleted ones.
func (u *User) Person() Person {
	if person, linked := strings.CutPrefix(u.Email, linkMark); linked {
		return Person(person)
	}
	return ""
}

// ErrLinked refuses to give a linked user a role, a password or a verified address, because the identity provider manages
// those.
var ErrLinked = fsm.Reject(fsm.Conflict, "managed_by_identity_provider")

// localSubject finds a user as subject does, but returns ErrLinked for a linked user. It is for commands that change
// something which the identity provider manages.
func localSubject(ctx *fsm.Context, s Subject) (User, error) {
	u, err := subject(ctx, s)
	if u.Person() != "" {
		return User{}, ErrLinked
	}
	return u, err
}

// Link holds the roles and attributes that the identity provider reports for a person in one tenant.
type Link struct {
	Tenant  string     `cbor:"1,keyasint"`
	Roles   []string   `cbor:"2,keyasint,omitempty"`
	Name    string     `cbor:"3,keyasint,omitempty"` // encrypted, and only for display
	Address string     `cbor:"4,keyasint,omitempty"` // the e-mail address; also encrypted, and only for display
	From    string     `cbor:"5,keyasint,omitempty"` // see fsm.Actor
	Key     WrappedKey `cbor:"6,keyasint"`           // encrypts the texts above; zero if the user's existing key does
	// Email is the keyed hash of the e-mail address. It is empty if the provider marks the address as unverified. Only
	// SamePerson uses the hash.
	Email string `cbor:"7,keyasint,omitempty" since:"3"`
}

// Follow updates the person's user in the link's tenant to have exactly the link's roles. If the link has no roles, Follow
// also ends the user's sessions. The user is created when the person first has a role in that tenant. Follow returns false
// if the user is deleted, or does not exist and gets no role.
func (p Person) Follow(ctx *fsm.Context, l Link) (User, bool) {
	u, known := users.Get(ctx, p.In(l.Tenant))
	switch {
	case u.DeletedAt != 0, !known && len(l.Roles) == 0:
		return User{}, false
	case !known:
		u = User{ID: p.In(l.Tenant), Tenant: l.Tenant, Email: linkMark + string(p), Name: l.Name, Address: l.Address, CreatedAt: ctx.Now}
		addDataKey(ctx, u.ID, l.Key)
		countUser(ctx, &u, 1)
		Audit(ctx, AuthTrail, u.ID, "register")
	case l.Key.ID == "" && l.Name != "": // the key of a concurrent first sign-in is not kept, so its texts are ignored
		u.Name, u.Address = l.Name, l.Address
	}
	users.Put(ctx, u)
	noteAddress(ctx, u.ID, l.Email)
	for _, role := range RoleNames(u.Tenant) {
		key := store.PairOf(u.ID, store.Text(role))
		switch has, wants := grants.Has(ctx, key), slices.Contains(l.Roles, role); {
		case wants && !has:
			grants.Put(ctx, grant{User: u.ID, Role: role, At: ctx.Now})
			Audit(ctx, AuthTrail, u.ID, "role.grant", fsm.Text("role", role))
			recordProvider(ctx, GrantRole.Name, u, role)
		case has && !wants:
			grants.Delete(ctx, key)
			Audit(ctx, AuthTrail, u.ID, "role.revoke", fsm.Text("role", role))
			recordProvider(ctx, RevokeRole.Name, u, role)
		}
	}
	if len(l.Roles) == 0 {
		RevokeAll(ctx, u.ID, "")
	}
	return u, true
}

// Assurance is how the identity provider has authenticated somebody.
type Assurance struct {
	Factor bool       `cbor:"1,keyasint,omitempty"` // with a second factor
	At     store.Time `cbor:"2,keyasint,omitempty"` // 0 if it does not say when
}

// Open starts a session for a linked user. The session expires at until, and cannot be extended beyond that time. Open
// returns false if the user's tenant requires a second factor and the identity provider has not confirmed one.
func (a Assurance) Open(ctx *fsm.Context, u User, until store.Time) (Session, bool) {
	if !a.Factor && factorRequired(ctx, u.Tenant) {
		return Session{}, false
	}
	s := open(ctx, u, 0)
	s.Until, s.ExpiresAt, s.RefreshedAt = until, until, ctx.Clock
	if a.Factor {
		s.Factor, s.FactorAt = ctx.Now, min(a.At, ctx.Clock)
	}
	sessions.Put(ctx, s)
	Audit(ctx, AuthTrail, u.ID, "login.sso")
	return s, true
}

// FactorBehind returns the second factor that applies to an actor. That is the user's own factor if there is one.
// Otherwise, in a session of single sign-on, it is the factor that the identity provider has confirmed.
func FactorBehind(r store.Reader, who fsm.Actor) SecondFactor {
	f, own := FactorOf(r, store.ID(who.ID))
	if own {
		return f
	}
	if s, _ := sessions.Get(r, store.ID(who.Session)); s.Until != 0 {
		f.Since = s.Factor
	}
	return f
}

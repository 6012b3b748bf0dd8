package identity

import (
	"iter"
	"strings"

	"coffer/fsm"
	"coffer/store"
)

// User is somebody in one tenant, unique there by e-mail. A deleted user has
// none.
type User struct {
	ID          store.ID   `cbor:"1,keyasint"`
	Tenant      string     `cbor:"2,keyasint"`
	Email       string     `cbor:"3,keyasint,omitempty"` // keyed hash of the address
	Name        string     `cbor:"4,keyasint,omitempty"` // encrypted, like the address
	CreatedAt   store.Time `cbor:"5,keyasint"`
	VerifiedAt  store.Time `cbor:"6,keyasint,omitempty"` // of the e-mail
	DeletedAt   store.Time `cbor:"7,keyasint,omitempty"`
	SuspendedAt store.Time `cbor:"8,keyasint,omitempty"`
	Address     string     `cbor:"9,keyasint,omitempty"`
	// What only users have whom their tenant has enrolled.
	Status      Status     `cbor:"10,keyasint,omitempty"`
	Profile     string     `cbor:"11,keyasint,omitempty"` // in the words of its surface, encrypted
	ActivatedAt store.Time `cbor:"12,keyasint,omitempty"`
	UpdatedAt   store.Time `cbor:"13,keyasint,omitempty"`
}

// Credential is a user's password, hashed at the door.
type Credential struct {
	User      store.ID        `cbor:"1,keyasint"`
	Hash      string          `cbor:"2,keyasint"` // argon2id, with its parameters
	Version   uint64          `cbor:"3,keyasint"` // rises with each change
	ChangedAt store.Time      `cbor:"4,keyasint"`
	Visits    []store.Bytes16 `cbor:"5,keyasint"` // sources that have signed in, the latest first; see Attempt
}

type tenantEmail = store.Pair[store.Text, store.Text]

var (
	users   = store.NewTable("identity.users", func(u *User) store.ID { return u.ID })
	byEmail = store.AddUnique(users, "email", func(u *User) (tenantEmail, bool) {
		return store.PairOf(store.Text(u.Tenant), store.Text(u.Email)), u.Email != ""
	})
	byTenant = store.AddIndex(users, "tenant", func(u *User) (store.Pair[store.Text, store.Newest], bool) {
		return store.PairOf(store.Text(u.Tenant), store.Newest(u.CreatedAt)), u.DeletedAt == 0
	})
	byLeaving = store.AddIndex(users, "deleted", func(u *User) (store.Pair[store.Text, store.Newest], bool) {
		return store.PairOf(store.Text(u.Tenant), store.Newest(u.DeletedAt)), u.DeletedAt != 0
	})
	credentials = store.NewTable("identity.credentials", func(c *Credential) store.ID { return c.User })
)

// Add creates a user who owns things but never acts. No address finds them: their id
// takes its place. Key has encrypted the name.
func Add(ctx *fsm.Context, tenant, name string, key WrappedKey) User {
	id := ctx.NewID("usr")
	u := User{ID: id, Tenant: tenant, Email: string(id), Name: name, CreatedAt: ctx.Now}
	users.Put(ctx, u)
	Identified(ctx, u.ID)
	addDataKey(ctx, id, key)
	countUser(ctx, &u, 1)
	Audit(ctx, AuthTrail, id, "register")
	return u
}

// Get returns a user of a tenant, a deleted one too. Those of other tenants do
// not exist.
func Get(r store.Reader, tenant string, id store.ID) (User, bool) {
	u, ok := users.Get(r, id)
	if !ok || u.Tenant != tenant {
		return User{}, false
	}
	return u, true
}

// TenantOf is the tenant of a user, empty for an unknown one. It proves nothing.
func TenantOf(r store.Reader, id store.ID) string {
	u, _ := users.Get(r, id)
	return u.Tenant
}

// ByEmail returns the user of a tenant with an e-mail, of which the door gives the
// keyed hash of the canonical form.
func ByEmail(r store.Reader, tenant, email string) (User, bool) {
	if strings.IndexByte(email, 0) >= 0 {
		return User{}, false
	}
	return byEmail.Get(r, store.PairOf(store.Text(tenant), store.Text(email)))
}

// Users visits the users of a tenant that are not deleted, newest first.
func Users(r store.Reader, tenant string, after store.Cursor) iter.Seq2[store.Cursor, User] {
	return byTenant.Scan(r, store.Text(tenant), after)
}

// AllUsers visits the users of all tenants by their ids, deleted ones too.
func AllUsers(r store.Reader, after store.Cursor) iter.Seq2[store.Cursor, User] {
	return users.Scan(r, store.All{}, after)
}

// FormerUsers visits those that are deleted, the last to leave first.
func FormerUsers(r store.Reader, tenant string, after store.Cursor) iter.Seq2[store.Cursor, User] {
	return byLeaving.Scan(r, store.Text(tenant), after)
}

// CredentialOf returns a user's password.
func CredentialOf(r store.Reader, u User) (Credential, bool) { return credentials.Get(r, u.ID) }

// Active returns a user of a tenant unless it is deleted or unknown.
func Active(r store.Reader, tenant string, id store.ID) (User, bool) {
	u, ok := Get(r, tenant, id)
	return u, ok && u.DeletedAt == 0
}

// actor returns the acting user. Only users have identities to change.
func actor(ctx *fsm.Context) (User, error) {
	if ctx.Actor.Kind != fsm.User {
		return User{}, ErrAuthRequired
	}
	u, ok := Active(ctx, ctx.Actor.Tenant, store.ID(ctx.Actor.ID))
	if !ok {
		return User{}, ErrAuthRequired
	}
	return u, nil
}

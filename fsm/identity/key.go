package identity

import (
	"cmp"
	"crypto/subtle"
	"iter"
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/store"
)

// Key is an API key, with which a program acts for a user or for a whole tenant.
// State holds the keyed hash of its secret and never the secret.
type Key struct {
	ID        store.ID   `cbor:"1,keyasint"`
	Tenant    string     `cbor:"2,keyasint"`
	Owner     store.ID   `cbor:"3,keyasint,omitempty"` // a user; empty for the tenant itself
	Name      string     `cbor:"4,keyasint,omitempty"`
	Scopes    []string   `cbor:"5,keyasint"`
	Hash      string     `cbor:"6,keyasint"`
	CreatedAt store.Time `cbor:"7,keyasint"`
	ExpiresAt store.Time `cbor:"8,keyasint,omitempty"`
	LastUsed  store.Time `cbor:"9,keyasint,omitempty"` // for a write, to a few minutes
	RevokedAt store.Time `cbor:"10,keyasint,omitempty"`
	For       store.ID   `cbor:"11,keyasint,omitempty"` // what it is bound to, such as a wallet
	Signs     bool       `cbor:"12,keyasint,omitempty"` // its writes carry a signature

	Exposure    Exposure `cbor:"13,keyasint,omitempty" since:"7"`
	ReplacedBy  store.ID `cbor:"14,keyasint,omitempty" since:"7"` // set only for a key with an Exposure
	IsContested bool     `cbor:"15,keyasint,omitempty" since:"7"` // somebody has tried to replace it a second time
}

type keyOwner = store.Pair[store.Text, store.ID]

var (
	keys        = store.NewTable("identity.keys", func(k *Key) store.ID { return k.ID }).Popular()
	keysByOwner = store.AddIndex(keys, "owner", func(k *Key) (store.Pair[keyOwner, store.Newest], bool) {
		return store.PairOf(store.PairOf(store.Text(k.Tenant), k.Owner), store.Newest(k.CreatedAt)), true
	})
)

// Rejections of API keys. Areas whose routes take keys declare KeyRejections and
// have words of their own for them.
var (
	ErrInvalidKey   = fsm.Reject(fsm.Unauthenticated, "invalid_api_key")
	ErrScopeMissing = fsm.Reject(fsm.Forbidden, "scope_missing")
	ErrTooManyKeys  = fsm.Reject(fsm.Limited, "too_many_api_keys")
	ErrNoKey        = fsm.Reject(fsm.NotFound, "api_key_not_found")

	KeyRejections = fsm.Rejections{ErrInvalidKey, ErrScopeMissing}
)

// KeyOf returns the key behind an actor if it holds at a time: it is one of the
// actor's tenant, neither revoked nor expired, and its owner may act. The proof is
// compared in constant time.
func KeyOf(r store.Reader, who fsm.Actor, now store.Time) (Key, bool) {
	k, isProved := provedKey(r, who)
	if !isProved || k.RevokedAt != 0 || k.ExpiresAt != 0 && k.ExpiresAt <= now {
		return Key{}, false
	}
	if k.Owner == "" {
		t, _ := tenants.Get(r, store.ID(k.Tenant))
		return k, t.SuspendedAt == 0
	}
	u, active := Active(r, k.Tenant, k.Owner)
	return k, active && u.SuspendedAt == 0 && u.Person() == ""
}

// provedKey returns the key that an actor names, and reports whether the actor has shown its secret.
func provedKey(r store.Reader, who fsm.Actor) (Key, bool) {
	k, known := keys.Get(r, store.ID(who.ID))
	proved := subtle.ConstantTimeCompare([]byte(k.Hash), []byte(who.Session)) == 1
	return k, who.Kind == fsm.Key && known && proved && k.Tenant == who.Tenant
}

// IsTenant tells that a tenant's own server acts, by a key that belongs to no user.
func IsTenant(ctx *fsm.Context) bool {
	k, holds := KeyOf(ctx, ctx.Actor, ctx.Now)
	return holds && k.Owner == ""
}

// TenantOfKey is the tenant that the key of an id belongs to, for surfaces that
// serve many. It proves nothing.
func TenantOfKey(r store.Reader, id store.ID) string {
	k, _ := keys.Get(r, id)
	return k.Tenant
}

// KeyTables are all that TenantOfKey, Within and AuthorizeKey read.
func KeyTables() []store.Shape { return []store.Shape{keys, tenants, users, settings.ValueTable()} }

// AuthorizeKey returns the key behind an actor if it holds and has a scope.
func AuthorizeKey(r store.Reader, who fsm.Actor, scope string, now store.Time) (Key, error) {
	k, holds := KeyOf(r, who, now)
	if !holds {
		return Key{}, ErrInvalidKey
	}
	if k.OnlyReplacesItself(r) {
		return Key{}, ErrMustReplace
	}
	if scope == "" || !slices.Contains(k.Scopes, scope) {
		return Key{}, ErrScopeMissing.With(fsm.Text("required", scope), fsm.Text("granted", strings.Join(k.Scopes, " ")))
	}
	return k, nil
}

// Keys visits the API keys of a user, or of the tenant itself when the user is
// empty, newest first. Revoked ones are among them.
func Keys(r store.Reader, tenant string, owner store.ID) iter.Seq2[store.Cursor, Key] {
	return KeysAfter(r, tenant, owner, nil)
}

// KeysAfter is Keys from a cursor on.
func KeysAfter(r store.Reader, tenant string, owner store.ID, after store.Cursor) iter.Seq2[store.Cursor, Key] {
	return keysByOwner.Scan(r, store.PairOf(store.Text(tenant), owner), after)
}

// MaxKeys is how many keys an owner may have. Revoked ones make room for new ones.
const MaxKeys = 100

// MaxAppKeys is the same for an app of VaultsPay, which has one for each desk.
const MaxAppKeys = 1000

// NewKey is the input of CreateKey. The door has drawn the secret and hashed it.
type NewKey struct {
	Prefix    string     `cbor:"1,keyasint"` // of the id, as the surface has them
	Name      string     `cbor:"2,keyasint,omitempty"`
	Scopes    []string   `cbor:"3,keyasint"`
	Hash      string     `cbor:"4,keyasint"`
	ExpiresAt store.Time `cbor:"5,keyasint,omitempty"`
}

// CreateKey makes an API key of the acting user, or of the tenant of a service. A
// key makes keys of its own owner, with no scope that it lacks.
var CreateKey = fsm.Command[NewKey, Key]{
	Name: "identity.create_key/1", Rejects: fsm.Rejections{ErrForbidden, ErrScopeMissing, ErrTooManyKeys},
}

func createKey(ctx *fsm.Context, c NewKey) (Key, error) {
	owner, err := ownerOfKeys(ctx)
	if err != nil {
		return Key{}, err
	}
	if ctx.Actor.Kind == fsm.Key {
		for _, scope := range c.Scopes {
			if _, err := AuthorizeKey(ctx, ctx.Actor, scope, ctx.Now); err != nil {
				return Key{}, err
			}
		}
	}
	return AddKey(ctx, c, Key{Owner: owner})
}

// AddKey makes an API key for an owner and for what it is bound to. Who calls it has
// checked both. Without a tenant it is of the actor's.
func AddKey(ctx *fsm.Context, c NewKey, k Key) (Key, error) {
	k.Tenant = cmp.Or(k.Tenant, ctx.Actor.Tenant)
	if !makeRoom(ctx, k.Tenant, k.Owner) {
		return Key{}, ErrTooManyKeys
	}
	k.ID, k.CreatedAt = ctx.NewID(c.Prefix), ctx.Now
	k.Name, k.Scopes, k.Hash, k.ExpiresAt = c.Name, c.Scopes, c.Hash, c.ExpiresAt
	keys.Put(ctx, k)
	noteKey(ctx, k, "key.create")
	return k, nil
}

// ownerOfKeys is whose keys an actor manages: a user's, or those of a tenant.
func ownerOfKeys(ctx *fsm.Context) (store.ID, error) {
	switch ctx.Actor.Kind {
	case fsm.User:
		if u, _ := users.Get(ctx, store.ID(ctx.Actor.ID)); u.Person() != "" {
			return "", ErrForbidden // a key would outlive the identity provider's word
		}
		return store.ID(ctx.Actor.ID), nil
	case fsm.Service:
		return "", nil
	case fsm.Key:
		k, _ := keys.Get(ctx, store.ID(ctx.Actor.ID))
		return k.Owner, nil
	}
	return "", ErrForbidden
}

// makeRoom forgets the oldest revoked key if an owner has as many as allowed. It
// returns false if none is revoked.
func makeRoom(ctx *fsm.Context, tenant string, owner store.ID) bool {
	count := 0
	for range keysByOwner.Keys(ctx, store.PairOf(store.Text(tenant), owner), nil) {
		count++
	}
	if count < MaxKeys || count < MaxAppKeys && Within(ctx, tenant, VaultsPay) {
		return true
	}
	var oldest store.ID
	for _, k := range Keys(ctx, tenant, owner) {
		if k.RevokedAt != 0 {
			oldest = k.ID
		}
	}
	if oldest != "" {
		keys.Delete(ctx, oldest)
	}
	return oldest != ""
}

// EndKey is the input of RevokeKey.
type EndKey struct {
	ID store.ID `cbor:"1,keyasint"`
}

// RevokeKey ends an API key for good. Whoever may make keys of its owner may.
var RevokeKey = fsm.Command[EndKey, Key]{
	Name: "identity.revoke_key/1", Rejects: fsm.Rejections{ErrForbidden, ErrNoKey},
}

func revokeKey(ctx *fsm.Context, c EndKey) (Key, error) {
	owner, err := ownerOfKeys(ctx)
	if err != nil {
		return Key{}, err
	}
	return endKey(ctx, ctx.Actor.Tenant, owner, c.ID)
}

// FindKey returns the key of an id, whether it holds or not.
func FindKey(r store.Reader, id store.ID) (Key, bool) { return keys.Get(r, id) }

// EndTenantKey revokes a key of a tenant itself. Who calls it has checked the right to that.
func EndTenantKey(ctx *fsm.Context, tenant string, id store.ID) (Key, error) {
	return endKey(ctx, tenant, "", id)
}

// UseKey notes that the secret of a key was shown, as at a login.
func UseKey(ctx *fsm.Context, k Key) error { return useKey(ctx, k.Actor()) }

// Actor is who acts with the key.
func (k *Key) Actor() fsm.Actor {
	return fsm.Actor{Kind: fsm.Key, ID: string(k.ID), Session: k.Hash, Tenant: k.Tenant}
}

func endKey(ctx *fsm.Context, tenant string, owner, id store.ID) (Key, error) {
	k, known := keys.Get(ctx, id)
	if !known || k.Tenant != tenant || k.Owner != owner || k.RevokedAt != 0 {
		return Key{}, ErrNoKey
	}
	k.RevokedAt = ctx.Now
	keys.Put(ctx, k)
	noteKey(ctx, k, "key.revoke")
	return k, nil
}

// forgetKeys removes all keys of a user.
func forgetKeys(ctx *fsm.Context, u User) {
	var held []store.ID
	for _, k := range Keys(ctx, u.Tenant, u.ID) {
		held = append(held, k.ID)
	}
	for _, id := range held {
		keys.Delete(ctx, id)
	}
}

// useKey refuses every command of a key that does not hold, and notes its use.
func useKey(ctx *fsm.Context, who fsm.Actor) error {
	k, holds := KeyOf(ctx, who, ctx.Now)
	if !holds {
		return ErrInvalidKey
	}
	if k.OnlyReplacesItself(ctx) {
		return ErrMustReplace
	}
	if k.LastUsed.Add(activityStep) <= ctx.Now {
		k.LastUsed = ctx.Now
		keys.Put(ctx, k)
	}
	return nil
}

// noteKey puts a change on the trail of a key's owner. A tenant has none.
func noteKey(ctx *fsm.Context, k Key, action string) {
	if k.Owner != "" {
		Audit(ctx, AuthTrail, k.Owner, action, fsm.Text("keyId", string(k.ID)))
	}
}

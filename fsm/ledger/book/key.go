package book

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/screening"
	"coffer/store"
)

// These are the scopes that a key can have. No scope includes another.
const (
	Read  = "read"
	Write = "write"
	Close = "close"
	// Screen lets a key maintain parties, ask for screenings, and read their cases and events. A ledger's
	// first key does not have it.
	Screen = "screening"
	// BookLines lets a key book statement lines and create payment references. Pay lets a key order and cancel payouts. A
	// ledger's first key has neither.
	BookLines = "bank"
	Pay       = "payout"
)

// keyRate is how many requests a key may make in a minute. Most keys have no row, and no limit.
type keyRate struct {
	Key       store.ID `cbor:"1,keyasint"`
	PerMinute int64    `cbor:"2,keyasint"`
}

var keyRates = store.NewTable("book.key_rates", func(k *keyRate) store.ID { return k.Key }).Since(2).Popular()

// RateOf returns how many requests a key may make in a minute, or 0 for no limit. A key's rate never changes.
func RateOf(r store.Reader, key store.ID) int64 {
	k, _ := keyRates.Get(r, key)
	return k.PerMinute
}

// OfKey returns the ledger to which a key of the ledger API gives access. Keys of built-in ledgers belong to the tenant
// Platform, so that the API which owns such a ledger neither accepts nor lists them.
func OfKey(r store.Reader, key store.ID) (Ledger, bool) {
	k, _ := identity.FindKey(r, key)
	if !identity.Within(r, k.Tenant, Platform) {
		return Ledger{}, false
	}
	return Find(r, cmp.Or(string(k.For), k.Tenant))
}

// Keys returns the keys of a ledger, newest first, including revoked keys.
func Keys(r store.Reader, l Ledger) (keys []identity.Key) {
	holder := l.holder()
	for _, k := range identity.Keys(r, holder.Tenant, "") {
		if k.For == holder.For {
			keys = append(keys, k)
		}
	}
	return keys
}

func (l Ledger) holder() identity.Key {
	if l.BuiltIn() {
		return identity.Key{Tenant: Platform, For: store.ID(l.Name)}
	}
	return identity.Key{Tenant: l.Name}
}

// KeyOrder is the input of IssueKey.
type KeyOrder struct {
	Ledger    string          `cbor:"1,keyasint"`
	Key       identity.NewKey `cbor:"2,keyasint"`
	PerMinute int64           `cbor:"3,keyasint,omitempty"`
}

// VersionNeeded implements fsm.Versioned.
func (o KeyOrder) VersionNeeded() uint32 {
	if slices.Contains(o.Key.Scopes, Screen) {
		return screening.Since
	}
	if slices.Contains(o.Key.Scopes, BookLines) || slices.Contains(o.Key.Scopes, Pay) {
		return bankVersion
	}
	return 0
}

// IssueKey creates a key for a ledger, which may be built in. Only operators may call it. Under dual control, a key
// that can write needs a second operator; see AllowKey.
var IssueKey = fsm.Command[KeyOrder, identity.Key]{
	Name: "book.issue_key/1", Since: 2, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNoLedger, identity.ErrTooManyKeys},
	Words: fsm.Words{Act: "issue {ledgerKey:Ledger}{scopes:Key.Scopes} for the ledger {ledger:Ledger}", Group: "access"},
}

func issueKey(ctx *fsm.Context, c KeyOrder) (identity.Key, error) {
	if !identity.Operates(ctx, ctx.Actor, Platform) {
		return identity.Key{}, fsm.ErrNotPermitted
	}
	l, ok := Find(ctx, c.Ledger)
	if !ok {
		return identity.Key{}, ErrNoLedger.With(fsm.Text("name", c.Ledger))
	}
	if !l.BuiltIn() { // A key cannot write to a built-in ledger, so it needs no approval there.
		if err := requireKeyApproval(ctx, WantedKey{Ledger: l.Name, Scopes: c.Key.Scopes, PerMinute: c.PerMinute}); err != nil {
			return identity.Key{}, err
		}
	}
	ensurePlatform(ctx)
	k, err := identity.AddKey(ctx, c.Key, l.holder())
	if err == nil && c.PerMinute > 0 {
		keyRates.Put(ctx, keyRate{k.ID, c.PerMinute})
	}
	return k, err
}

// RevokeKey permanently revokes a key of the ledger API. Only operators may call it.
var RevokeKey = fsm.Command[identity.EndKey, identity.Key]{
	Name: "book.revoke_key/1", Since: 2, Rejects: fsm.Rejections{fsm.ErrNotPermitted, identity.ErrNoKey},
	Words: fsm.Words{Act: "revoke the ledger key {ID}", Group: "access"},
}

func revokeKey(ctx *fsm.Context, c identity.EndKey) (identity.Key, error) {
	if !identity.Operates(ctx, ctx.Actor, Platform) {
		return identity.Key{}, fsm.ErrNotPermitted
	}
	l, ok := OfKey(ctx, c.ID)
	if !ok {
		return identity.Key{}, identity.ErrNoKey
	}
	return identity.EndTenantKey(ctx, l.holder().Tenant, c.ID)
}

package book

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/screening"
	"coffer/store"
)

// The scopes of keys. None includes another.
const (
	Read  = "read"
	Write = "write"
	Close = "close"
	// Screen keeps parties, asks for screenings, and reads their cases and events. A ledger's first key lacks it.
	Screen = "screening"
	// BookLines books the lines of the bank and makes references, and Pay orders and cancels payouts. The first key lacks them too.
	BookLines = "bank"
	Pay       = "payout"
)

// keyRate is how many requests a key may make in a minute. Most keys have no row, and no limit.
type keyRate struct {
	Key       store.ID `cbor:"1,keyasint"`
	PerMinute int64    `cbor:"2,keyasint"`
}

var keyRates = store.NewTable("book.key_rates", func(k *keyRate) store.ID { return k.Key }).Since(2).Popular()

// RateOf returns the requests that a key may make in a minute, 0 for no limit. It never changes.
func RateOf(r store.Reader, key store.ID) int64 {
	k, _ := keyRates.Get(r, key)
	return k.PerMinute
}

// OfKey returns the ledger that a key of this API opens. Keys of built-in ledgers belong to Platform,
// so that the API which keeps such a ledger neither takes nor lists them.
func OfKey(r store.Reader, key store.ID) (Ledger, bool) {
	k, _ := identity.FindKey(r, key)
	if !identity.Within(r, k.Tenant, Platform) {
		return Ledger{}, false
	}
	return Find(r, cmp.Or(string(k.For), k.Tenant))
}

// Keys returns the keys of a ledger, newest first. Revoked ones are among them.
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
		return BankVersion
	}
	return 0
}

// IssueKey makes a key of a ledger, built in or not. Only operators may, and under dual control
// one that can write takes two, see AllowKey.
var IssueKey = fsm.Command[KeyOrder, identity.Key]{
	Name: "book.issue_key/1", Since: 2, Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNoLedger, identity.ErrTooManyKeys},
}

func issueKey(ctx *fsm.Context, c KeyOrder) (identity.Key, error) {
	if !identity.Operates(ctx, ctx.Actor, Platform) {
		return identity.Key{}, fsm.ErrNotPermitted
	}
	l, ok := Find(ctx, c.Ledger)
	if !ok {
		return identity.Key{}, ErrNoLedger.With(fsm.Text("name", c.Ledger))
	}
	if !l.BuiltIn() { // no key writes to a built-in ledger
		if err := agreeOnKey(ctx, WantedKey{Ledger: l.Name, Scopes: c.Key.Scopes, PerMinute: c.PerMinute}); err != nil {
			return identity.Key{}, err
		}
	}
	openPlatform(ctx)
	k, err := identity.AddKey(ctx, c.Key, l.holder())
	if err == nil && c.PerMinute > 0 {
		keyRates.Put(ctx, keyRate{k.ID, c.PerMinute})
	}
	return k, err
}

// RevokeKey ends a key of this API for good. Only operators may.
var RevokeKey = fsm.Command[identity.EndKey, identity.Key]{
	Name: "book.revoke_key/1", Since: 2, Rejects: fsm.Rejections{fsm.ErrNotPermitted, identity.ErrNoKey},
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

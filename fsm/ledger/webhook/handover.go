package webhook

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger/book"
	"coffer/fsm/outbox"
	"coffer/store"
)

// KeysSince is the state-machine version from which a webhook has a key, and stops with it.
const KeysSince = 7

// HearsOfScreening reports whether a list of event types names events that need the scope screening.
func HearsOfScreening(types []string) bool {
	return slices.Contains(types, outbox.PartyUpdated) || slices.Contains(types, outbox.ScreeningUpdated)
}

// CheckScopes refuses a key that may not read all events of the given types.
func CheckScopes(key *identity.Key, types []string) error {
	switch {
	case !slices.Contains(key.Scopes, book.Read):
		return identity.ErrScopeMissing.With(fsm.Text("required", book.Read))
	case HearsOfScreening(types) && !slices.Contains(key.Scopes, book.Screen):
		return identity.ErrScopeMissing.With(fsm.Text("required", book.Screen))
	}
	return nil
}

// Handing is the input of HandOver.
type Handing struct {
	Ledger string   `cbor:"1,keyasint"`
	Number uint64   `cbor:"2,keyasint"` // of the endpoint
	Key    store.ID `cbor:"3,keyasint"`
}

// HandOver gives a webhook to a working key of its ledger that may read all its events. A stopped webhook then delivers its
// backlog. An operator may name any key. A key may name only itself, or it could make its webhook outlast its own revocation.
var HandOver = fsm.Command[Handing, outbox.Subscription]{
	Name: "webhook.hand_over/1", Since: KeysSince,
	Rejects: fsm.Rejections{fsm.ErrNotPermitted, outbox.ErrNoSubscription, identity.ErrNoKey, identity.ErrScopeMissing},
	Words:   fsm.Words{Act: "hand webhook {Number} of the ledger {ledger:Ledger} to the key {Key}", Group: "access"},
}

func handOver(ctx *fsm.Context, c Handing) (outbox.Subscription, error) {
	takesItself := ctx.Actor.Kind == fsm.Key && ctx.Actor.ID == string(c.Key) && ctx.Actor.Tenant == c.Ledger
	if !takesItself && !identity.Operates(ctx, ctx.Actor, book.Platform) {
		return outbox.Subscription{}, fsm.ErrNotPermitted
	}
	s, err := find(ctx, c.Ledger, c.Number)
	if err != nil {
		return outbox.Subscription{}, err
	}
	key, _ := identity.FindKey(ctx, c.Key)
	if _, works := identity.KeyOf(ctx, key.Actor(), ctx.Now); !works || key.Tenant != c.Ledger {
		return outbox.Subscription{}, identity.ErrNoKey
	}
	if err := CheckScopes(&key, s.Events); err != nil {
		return outbox.Subscription{}, err
	}
	return outbox.HandOver(ctx, s, key.ID)
}

// Removal is the input of Remove.
type Removal struct {
	Ledger string `cbor:"1,keyasint"`
	Number uint64 `cbor:"2,keyasint"` // of the endpoint
}

// Remove ends a webhook by order of an operator, and returns it. Its events stay in the ledger's feed.
var Remove = fsm.Command[Removal, outbox.Subscription]{
	Name: "webhook.remove/1", Since: KeysSince, Rejects: fsm.Rejections{fsm.ErrNotPermitted, outbox.ErrNoSubscription},
	Words: fsm.Words{Act: "remove webhook {Number} of the ledger {ledger:Ledger}", Group: "access"},
}

func remove(ctx *fsm.Context, c Removal) (outbox.Subscription, error) {
	if !identity.Operates(ctx, ctx.Actor, book.Platform) {
		return outbox.Subscription{}, fsm.ErrNotPermitted
	}
	s, err := find(ctx, c.Ledger, c.Number)
	if err != nil {
		return outbox.Subscription{}, err
	}
	return s, outbox.EndEndpoint(ctx, s)
}

// find refuses the endpoints of VaultsPay's apps, which have numbers too.
func find(r store.Reader, ledger string, number uint64) (outbox.Subscription, error) {
	s, found := outbox.FindEndpoint(r, ledger, number)
	if !found || s.Surface != book.Platform {
		return outbox.Subscription{}, outbox.ErrNoSubscription
	}
	return s, nil
}

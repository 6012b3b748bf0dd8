package book

import (
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/store"
)

// KeyPermitLifetime is how long an operator has to fetch a key that a second one has approved.
const KeyPermitLifetime = store.Day

// WantedKey is the input of AllowKey: a key without its secret. Each attempt draws another secret, so
// this is what two operators can agree on.
type WantedKey struct {
	Ledger    string   `cbor:"1,keyasint"`
	Scopes    []string `cbor:"2,keyasint"`
	PerMinute int64    `cbor:"3,keyasint,omitempty"`
	Zone      string   `cbor:"4,keyasint,omitempty"` // only if the ledger is created with this key
}

// keyPermit lets one operator make one key. A later one for the same ledger and operator replaces it.
type keyPermit struct {
	Wanted   WantedKey  `cbor:"1,keyasint"`
	Operator string     `cbor:"2,keyasint"` // see fsm.Actor.Person
	Until    store.Time `cbor:"3,keyasint"`
}

var keyPermits = store.NewTable("book.key_permits", func(p *keyPermit) nameKey { return nameIn(p.Wanted.Ledger, p.Operator) }).Since(3)

// AllowKey is the act that waits for a second operator when Create or IssueKey is refused under dual
// control. Once it is approved, the operator who has asked repeats their command and gets the key.
// So no secret waits anywhere, and who approves never sees it.
var AllowKey = fsm.Command[WantedKey, fsm.Nothing]{Name: "book.allow_key/1", Since: 3, Rejects: fsm.Rejections{fsm.ErrNotPermitted}}

func allowKey(ctx *fsm.Context, c WantedKey) (fsm.Nothing, error) {
	if !identity.Operates(ctx, ctx.Actor, Platform) {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	if err := AllowKey.Agreed(ctx, c); err != nil {
		return fsm.Nothing{}, err
	}
	forgetExpiredKeyPermits(ctx)
	keyPermits.Put(ctx, keyPermit{Wanted: c, Operator: ctx.Actor.Person(), Until: ctx.Now.Add(KeyPermitLifetime)})
	return fsm.Nothing{}, nil
}

// agreeOnKey refuses a key that can write postings, payouts or parties while settings want a second operator for it, and
// uses up the actor's permit if they have one. Handlers call it before they write.
func agreeOnKey(ctx *fsm.Context, wanted WantedKey) error {
	writes := slices.ContainsFunc(wanted.Scopes, func(scope string) bool { return scope != Read && scope != Close })
	if !settings.DualControlKeys.Of(ctx) || !writes {
		return nil
	}
	name := nameIn(wanted.Ledger, ctx.Actor.Person())
	permit, found := keyPermits.Get(ctx, name)
	if !found || permit.Until <= ctx.Now || !permit.Wanted.equals(wanted) {
		return AllowKey.Agreed(ctx, wanted)
	}
	keyPermits.Delete(ctx, name)
	return nil
}

func (w WantedKey) equals(other WantedKey) bool {
	return w.Ledger == other.Ledger && w.PerMinute == other.PerMinute && w.Zone == other.Zone && slices.Equal(w.Scopes, other.Scopes)
}

func forgetExpiredKeyPermits(ctx *fsm.Context) {
	var expired []nameKey
	for _, p := range keyPermits.Scan(ctx, store.All{}, nil) {
		if p.Until <= ctx.Now {
			expired = append(expired, nameIn(p.Wanted.Ledger, p.Operator))
		}
	}
	for _, name := range expired {
		keyPermits.Delete(ctx, name)
	}
}

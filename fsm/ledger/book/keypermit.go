package book

import (
	"slices"
	"strings"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// KeyPermitLifetime is how long an operator has to create a key after a second operator has approved it.
const KeyPermitLifetime = store.Day

// WantedKey is the input of AllowKey. It describes a key without its secret. Each attempt generates a new secret, so
// two operators can agree only on this description.
type WantedKey struct {
	Ledger    string   `cbor:"1,keyasint"`
	Scopes    []string `cbor:"2,keyasint"`
	PerMinute int64    `cbor:"3,keyasint,omitempty"`
	Zone      string   `cbor:"4,keyasint,omitempty"` // only if the ledger is created with this key
}

// keyPermit lets one operator create one key. A later permit for the same ledger and operator replaces it.
type keyPermit struct {
	Wanted   WantedKey  `cbor:"1,keyasint"`
	Operator string     `cbor:"2,keyasint"` // see fsm.Actor.Person
	Until    store.Time `cbor:"3,keyasint"`
}

var keyPermits = store.NewTable("book.key_permits", func(p *keyPermit) nameKey { return nameIn(p.Wanted.Ledger, p.Operator) }).Since(3)

// AllowKey is the command that waits for a second operator's approval when Create or IssueKey is refused under dual
// control. After the approval, the first operator repeats the original command and gets the key. So no secret is stored
// during the wait, and the approver never sees it.
var AllowKey = fsm.Command[WantedKey, fsm.Nothing]{
	Name: "book.allow_key/1", Since: 3, Rejects: fsm.Rejections{fsm.ErrNotPermitted},
	Words: fsm.Words{
		RequestTitle: "Permission to create a ledger’s API key",
		Act:          "make a key{scopes:Scopes} for the ledger {Ledger}",
		Group:        "access",
	},
}

func allowKey(ctx *fsm.Context, c WantedKey) (fsm.Nothing, error) {
	if !identity.Operates(ctx, ctx.Actor, Platform) {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	if err := AllowKey.Agreed(ctx, c); err != nil {
		return fsm.Nothing{}, err
	}
	ctx.NoteChange("ledger", c.Ledger, "may get a key for", strings.Join(c.Scopes, ", "))
	deleteExpiredKeyPermits(ctx)
	keyPermits.Put(ctx, keyPermit{Wanted: c, Operator: ctx.Actor.Person(), Until: ctx.Now.Add(KeyPermitLifetime)})
	return fsm.Nothing{}, nil
}

// requireKeyApproval enforces dual control for a key that can write postings, payouts or parties. If the settings
// require a second operator, it refuses the key unless the actor has a matching permit, which it then deletes. Handlers
// call it before they write.
func requireKeyApproval(ctx *fsm.Context, wanted WantedKey) error {
	writes := slices.ContainsFunc(wanted.Scopes, func(scope string) bool { return scope != Read && scope != Close })
	if legacyIssuesKeysAlone(ctx) || !writes {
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

func deleteExpiredKeyPermits(ctx *fsm.Context) {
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

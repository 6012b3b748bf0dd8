package custody

import (
	"cmp"

	"coffer/fsm"
	"coffer/fsm/custody/address"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Address receives all assets of a network for one customer. It outlasts the key that it came from.
type Address struct {
	Text    string   `cbor:"1,keyasint"` // as address.Parse spells it
	Network string   `cbor:"2,keyasint"`
	Index   uint32   `cbor:"3,keyasint,omitempty"`
	Owner   store.ID `cbor:"4,keyasint,omitempty"` // nobody where a restore has skipped it
	Branch  uint32   `cbor:"5,keyasint,omitempty" since:"2"`
}

var (
	addresses = store.NewTable("custody.addresses", func(a *Address) store.Text { return store.Text(a.Text) })
	byOwner   = store.AddUnique(addresses, "owner", func(a *Address) (store.Pair[store.ID, store.Text], bool) {
		return store.PairOf(a.Owner, store.Text(a.Network)), a.Owner != ""
	})
)

// FindAddress returns one of ours, however it is spelt.
func FindAddress(r store.Reader, network, text string) (Address, bool) {
	canonical, err := address.Parse(network, text)
	if err != nil {
		return Address{}, false
	}
	return addresses.Get(r, store.Text(canonical))
}

// Allocation is the input of Allocate.
type Allocation struct {
	User    store.ID `cbor:"1,keyasint,omitempty"` // the actor, if empty
	Asset   string   `cbor:"2,keyasint"`
	Network string   `cbor:"3,keyasint"`
	Epoch   uint32   `cbor:"4,keyasint,omitempty"` // of the node's state: a restore shows there before it is on record
}

// Allocated is the result of Allocate.
type Allocated struct {
	Address Address `cbor:"1,keyasint"`
	New     bool    `cbor:"2,keyasint,omitempty"`
}

// Allocate returns the address of an active customer on a network, and derives it the first time.
var Allocate = fsm.Command[Allocation, Allocated]{
	Name: "custody.allocate/1", Rejects: rbac.AllocateAddress.Rejections().And(ErrAsset, funds.ErrNoCustomer, wallet.ErrNoRail),
	Words: fsm.Words{Title: "New crypto address", Act: "allocate an address for {Asset} to {user:User}", Group: "customers"},
}

func allocate(ctx *fsm.Context, c Allocation) (Allocated, error) {
	n, err := networkOf(c.Network, c.Asset)
	if err := cmp.Or(rbac.AllocateAddress.Require(ctx), err); err != nil {
		return Allocated{}, err
	}
	user := cmp.Or(c.User, store.ID(ctx.Actor.ID))
	if _, active := member.ActiveCustomer(ctx, user); !active || !Sees(ctx, ctx.Actor, user) {
		return Allocated{}, funds.ErrNoCustomer
	}
	key, unconfigured := accountKey(ctx, n), wallet.ErrNoRail.With(fsm.Text("setting", n.Key.Name))
	if key == "" {
		return Allocated{}, unconfigured
	}
	if a, ok := byOwner.Get(ctx, store.PairOf(user, store.Text(n.Name))); ok {
		return Allocated{Address: a}, nil
	}
	if !legacyDerivesFromAnyKey(ctx) && address.CheckDepth(key) != nil {
		return Allocated{}, unconfigured
	}
	w := watchIn(ctx, n, c.Epoch)
	a, ok := w.derive(ctx, key, user)
	if !ok {
		return Allocated{}, unconfigured
	}
	watches.Put(ctx, w)
	return Allocated{a, true}, nil
}

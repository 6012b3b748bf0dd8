package treasury

import (
	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/store"
)

// Wallet is a user's with its figures.
type Wallet struct {
	Wallet    hotwallet.Wallet `cbor:"1,keyasint"`
	Balance   hotwallet.Tokens `cbor:"2,keyasint"`
	Deposited hotwallet.Tokens `cbor:"3,keyasint"`
	Floating  hotwallet.Tokens `cbor:"4,keyasint"`
	Spent     hotwallet.Tokens `cbor:"5,keyasint"`
}

// Tokens writes an amount of the customer's token in whole ones.
func (c Customer) Tokens(amount custody.Native) hotwallet.Tokens {
	return hotwallet.Tokens(amount.Format(int(c.Custody.Chain.Decimals)))
}

// Wallet adds the figures to one of the customer's.
func (c Customer) Wallet(r store.Reader, w hotwallet.Wallet) Wallet {
	t := c.Custody.TotalsOf(r, w.User)
	return Wallet{w, c.Tokens(t.Balance), c.Tokens(t.Deposited), c.Tokens(t.Floating), c.Tokens(t.Spent)}
}

// NewWallet is the input of Provision and Rotate.
type NewWallet struct {
	Customer store.ID      `cbor:"1,keyasint"`
	For      string        `cbor:"2,keyasint"` // a user, or the name of the next hot wallet
	Key      hotwallet.Key `cbor:"3,keyasint"`
}

// Provision gives a user a wallet, or returns the one that they have.
var Provision = fsm.Command[NewWallet, Wallet]{
	Name: "treasury.provision/1", Rejects: access.Refusals.And(hotwallet.ErrInvalid),
	Words: fsm.Words{Title: "New wallet", Act: "create a wallet for a user of {customer:Customer}", Group: "customers"},
}

func provision(ctx *fsm.Context, in NewWallet) (Wallet, error) {
	c, err := Get(ctx, ctx.Actor, in.Customer, access.Pay)
	if err != nil {
		return Wallet{}, err
	}
	w, err := hotwallet.Provision(ctx, c.Custody.ID, in.For, in.Key)
	return c.Wallet(ctx, w), err
}

// Rotate replaces the hot wallet, once two owners want it.
var Rotate = fsm.Command[NewWallet, Changed]{
	Name: "treasury.rotate/1", Rejects: access.Refusals.And(hotwallet.ErrStale, hotwallet.ErrTooMany),
	Words: fsm.Words{Title: "New wallet key", Act: "replace a wallet key of {customer:Customer}", Group: "access"},
}

func rotate(ctx *fsm.Context, in NewWallet) (Changed, error) {
	c, err := Get(ctx, ctx.Actor, in.Customer, access.Own)
	if err != nil {
		return Changed{}, err
	}
	if !access.Agree(ctx, in.Customer, "rotate "+in.For) {
		return Changed{Waiting: true}, nil
	}
	audit(ctx, "customer.rotate", in.Customer)
	c.Custody, err = hotwallet.Rotate(ctx, c.Custody.ID, in.For, in.Key)
	return Changed{Customer: c}, err
}

// Sweeping is the input of Sweep.
type Sweeping struct {
	Customer store.ID         `cbor:"1,keyasint"`
	Minimum  hotwallet.Tokens `cbor:"2,keyasint"`
}

// Swept is what is on its way to the hot wallet.
type Swept struct {
	Wallets int64            `cbor:"1,keyasint"`
	Amount  hotwallet.Tokens `cbor:"2,keyasint"`
}

// Sweep moves confirmed deposits to the hot wallet.
var Sweep = fsm.Command[Sweeping, Swept]{
	Name: "treasury.sweep/1", Rejects: access.Refusals.And(hotwallet.ErrInvalid, hotwallet.ErrNoGas),
	Words: fsm.Words{Title: "Sweep of wallets", Act: "sweep the wallets of {customer:Customer}", Group: "money"},
}

func sweep(ctx *fsm.Context, in Sweeping) (Swept, error) {
	c, err := Get(ctx, ctx.Actor, in.Customer, access.Own)
	if err != nil {
		return Swept{}, err
	}
	audit(ctx, "customer.sweep", in.Customer)
	done, err := hotwallet.Sweep(ctx, c.Custody.ID, in.Minimum)
	return Swept{done.Wallets, c.Tokens(done.Amount)}, err
}

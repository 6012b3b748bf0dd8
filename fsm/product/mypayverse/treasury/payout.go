package treasury

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/store"
)

// Pay asks for a payout for a user who has a wallet or an account.
var Pay = fsm.Command[hotwallet.Order, Shown]{
	Name: "treasury.pay/1", Rejects: access.Refusals.And(identity.ErrNoUser).And(hotwallet.PayRejects...),
	Words: fsm.Words{Title: "Payout request", Act: "order a payout for {customer:Customer}", Group: "money"},
}

func pay(ctx *fsm.Context, o hotwallet.Order) (Shown, error) {
	if err := access.Require(ctx, ctx.Actor, store.ID(o.Customer), access.Pay); err != nil {
		return Shown{}, err
	}
	if _, known := hotwallet.WalletOf(ctx, o.Customer, o.User); !known && !access.IsAccount(ctx, o.User) {
		return Shown{}, identity.ErrNoUser
	}
	t, err := hotwallet.Pay(ctx, o)
	return CustomerOf(ctx, t).Show(t), err
}

// Decision is the input of Decide.
type Decision struct {
	Subject Subject         `cbor:"1,keyasint"`
	Approve bool            `cbor:"2,keyasint,omitempty"`
	Sight   hotwallet.Sight `cbor:"3,keyasint"`
}

// Decide approves or rejects a payout that somebody else has asked for.
var Decide = fsm.Command[Decision, Shown]{
	Name: "treasury.decide/1", Rejects: hotwallet.DecideRejects.And(identity.ErrForbidden, identity.ErrWeakSession),
	Words: fsm.Words{
		Title:        "Decision on a payout",
		Act:          "reject payout {transaction:Subject.ID}",
		Group:        "money",
		VariantField: "Approve",
		Variants:     map[string]fsm.Words{"true": {Act: "approve payout {transaction:Subject.ID}"}},
	},
}

func decide(ctx *fsm.Context, d Decision) (Shown, error) {
	_, t, err := Find(ctx, ctx.Actor, d.Subject, access.Decide)
	if err != nil {
		return Shown{}, err
	}
	t, err = hotwallet.Decide(ctx, hotwallet.Decision{ID: t.ID, Approve: d.Approve, Sight: d.Sight})
	return CustomerOf(ctx, t).Show(t), err
}

// Cancel ends a payout. Once it is signed, the chain decides.
var Cancel = fsm.Command[Subject, Shown]{
	Name: "treasury.cancel/1", Rejects: fsm.Rejections{hotwallet.ErrNoTransaction, identity.ErrForbidden, identity.ErrWeakSession, hotwallet.ErrCompleted, hotwallet.ErrUnread,
		identity.ErrSuspended},
	Words: fsm.Words{Title: "Cancellation of a payout", Act: "cancel payout {transaction:ID}", Group: "money"},
}

func cancel(ctx *fsm.Context, s Subject) (Shown, error) {
	c, t, err := Find(ctx, ctx.Actor, s, access.Pay)
	if err != nil {
		return Shown{}, err
	}
	t, err = hotwallet.Cancel(ctx, t.ID)
	return c.Show(t), err
}

// SpeedUp asks for a higher fee now, for a payout or a sweep that no block has taken.
var SpeedUp = fsm.Command[Subject, Shown]{
	Name: "treasury.speed_up/1", Rejects: fsm.Rejections{hotwallet.ErrNoTransaction, identity.ErrForbidden, identity.ErrWeakSession, hotwallet.ErrNotStuck},
	Words: fsm.Words{Act: "raise the fee of transfer {transaction:ID}", Group: "money"},
}

func speedUp(ctx *fsm.Context, s Subject) (Shown, error) {
	c, t, err := Find(ctx, ctx.Actor, s, access.Pay)
	if err != nil {
		return Shown{}, err
	}
	t, err = hotwallet.SpeedUp(ctx, t.ID)
	return c.Show(t), err
}

package payment

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Confirm is the input of ConfirmCheckout: what a person has seen on a statement.
type Confirm struct {
	ID       store.ID      `cbor:"1,keyasint"`
	External string        `cbor:"2,keyasint"` // the bank's id of the credit
	Amount   ledger.Amount `cbor:"3,keyasint"` // what arrived
	Currency string        `cbor:"4,keyasint,omitempty"`
}

// ConfirmCheckout credits a transfer to the appliance by hand. The bank's id of it
// counts once, for good.
var ConfirmCheckout = fsm.Command[Confirm, Payment]{
	Name: "payment.confirm/1",
	Rejects: fsm.Rejections{identity.ErrForbidden, identity.ErrSecondPerson, ErrNoCheckout, ErrAlreadyPaid, wallet.ErrRefConflict, wallet.ErrInactive,
		ErrLineScreened, ledger.ErrCurrency, ledger.ErrTooLarge, ledger.ErrUnfounded},
	Words: fsm.Words{
		RequestTitle: "Manual credit",
		Act:          "credit {sum:Amount} by hand for {deposit:ID}",
		Button:       "Credit {sum}",
		Warning:      "The customer can spend the money at once.",
		Group:        "money",
	},
}

func confirmCheckout(ctx *fsm.Context, c Confirm) (Payment, error) {
	if !identity.Holds(ctx, ctx.Actor, identity.MoneyAdmin) {
		return Payment{}, identity.ErrForbidden
	}
	p, ok := Get(ctx, ctx.Actor.Tenant, c.ID)
	if !ok || p.Direction != In || p.Rail != Bank {
		return Payment{}, ErrNoCheckout
	}
	if err := kyc.Unconcerned(ctx, p.Owner); err != nil {
		return Payment{}, err
	}
	if p.External != "" {
		return Payment{}, ErrAlreadyPaid
	}
	if c.Currency != "" && c.Currency != p.Currency {
		return Payment{}, ledger.ErrCurrency.With(fsm.Text("currency", c.Currency), fsm.Text("walletCurrency", p.Currency))
	}
	stated, known := unmatched.Get(ctx, externalOf(p.Tenant, p.Rail, c.External))
	if p.taken(ctx, c.External) || known && (!stated.Waits() || stated.Debit || stated.Amount != c.Amount || stated.Currency != p.Currency) {
		return Payment{}, wallet.ErrRefConflict
	}
	if stated.MustGoBack(ctx) {
		return Payment{}, wallet.ErrRefConflict
	}
	if stated.Held(ctx, AsCredit) {
		return Payment{}, ErrLineScreened
	}
	if closed(ctx, &p) {
		return Payment{}, wallet.ErrInactive
	}
	stated.NoteRecall(ctx)
	p.Amount, p.DecidedBy = c.Amount, store.ID(ctx.Actor.ID)
	defer FollowRecalls(ctx, p.Tenant, c.External)
	return p.credit(ctx, c.External)
}

// Settle is the input of SettleSandbox.
type Settle struct {
	ID    store.ID `cbor:"1,keyasint"`
	Cards bool     `cbor:"2,keyasint,omitempty"` // the door has the keys of Stripe
}

// ErrCards answers where real cards pay.
var ErrCards = fsm.Reject(fsm.Conflict, "stripe_configured_use_real_webhook")

// SettleSandbox pays an own checkout on the sandbox rail, where no money is.
var SettleSandbox = fsm.Command[Settle, Payment]{
	Name: "payment.settle_sandbox/1",
	Rejects: fsm.Rejections{identity.ErrAuthRequired, ErrCards, wallet.ErrStubDeposit, ErrNoCheckout, ErrAlreadyPaid, ErrExpired,
		wallet.ErrInactive, ledger.ErrTooLarge, ledger.ErrUnfounded},
}

func settleSandbox(ctx *fsm.Context, c Settle) (Payment, error) {
	if ctx.Actor.Kind != fsm.User {
		return Payment{}, identity.ErrAuthRequired
	}
	if c.Cards {
		return Payment{}, ErrCards
	}
	if !settings.StubDeposit.Of(ctx) || !settings.Sandbox.Of(ctx) {
		return Payment{}, wallet.ErrStubDeposit
	}
	p, ok := Owned(ctx, store.ID(ctx.Actor.ID), In, c.ID)
	switch {
	case !ok || p.Rail != Sandbox:
		return Payment{}, ErrNoCheckout
	case p.External != "":
		return Payment{}, ErrAlreadyPaid
	case p.Status == Expired || p.In.ExpiresAt <= ctx.Now:
		return Payment{}, ErrExpired
	case closed(ctx, &p):
		return Payment{}, wallet.ErrInactive
	}
	return p.credit(ctx, string(p.ID))
}

package payment

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Claim is the input of PayUnclaimed. Payment explains its members.
type Claim struct {
	Wallet      store.ID       `cbor:"1,keyasint"`
	Method      string         `cbor:"2,keyasint"`
	Destination string         `cbor:"3,keyasint"` // encrypted under the tenant's key: the owner's may be gone
	Payee       string         `cbor:"4,keyasint"` // likewise
	Booking     wallet.Booking `cbor:"5,keyasint"`
	Details     string         `cbor:"6,keyasint,omitempty" since:"3"` // encrypted like Destination
}

// ErrNotUnclaimed answers a wallet that is empty, or that its owner can still use.
var ErrNotUnclaimed = fsm.Reject(fsm.NotFound, "unclaimed_not_found")

// PayUnclaimed asks, in the owner's place, for a payout of all that an abandoned wallet holds.
// It costs no fee, and waits for approval, under dual control by another administrator. If it fails,
// the money is unclaimed again.
var PayUnclaimed = fsm.Command[Claim, Payment]{
	Name: "payment.pay_unclaimed/1", Since: 2,
	Rejects: fsm.Rejections{identity.ErrForbidden, identity.ErrSecondPerson, ErrNotUnclaimed, wallet.ErrNoRail, wallet.ErrInactive},
}

func payUnclaimed(ctx *fsm.Context, c Claim) (Payment, error) {
	if !identity.Holds(ctx, ctx.Actor, identity.MoneyAdmin) {
		return Payment{}, identity.ErrForbidden
	}
	rail, err := RailOf(ctx, ctx.Actor.Tenant)
	if err != nil {
		return Payment{}, err
	}
	w, ok := wallet.Get(ctx, ctx.Actor.Tenant, c.Wallet)
	if !ok {
		return Payment{}, ErrNotUnclaimed
	}
	if err := kyc.Unconcerned(ctx, w.Owner); err != nil {
		return Payment{}, err
	}
	amount := wallet.Balance(ctx, w.ID)
	if !w.Abandoned(ctx) || amount <= 0 {
		return Payment{}, ErrNotUnclaimed
	}
	p := Payment{
		ID: ctx.NewID("po"), Tenant: w.Tenant, Direction: Out, Rail: rail, Status: Requested, Owner: w.Owner, Wallet: w.ID,
		Currency: w.Currency, Amount: amount, Method: c.Method, Destination: c.Destination, CreatedAt: ctx.Now,
		Out: Outgoing{Booking: c.Booking, Name: c.Payee, Details: c.Details, AskedBy: store.ID(ctx.Actor.ID)},
	}
	lock := wallet.Operation{
		Kind: "escrow-lock", Action: "payout_requested", Event: RequestedEvent, Uncounted: true, By: w.Owner,
		Payer: wallet.Side{Missing: ErrNotUnclaimed, Fact: true}, Payee: wallet.Side{System: ledger.Leaving},
	}
	lock.Public, lock.Private = p.members()
	done, err := wallet.Move(ctx, &lock, &wallet.Transfer{From: w.ID, Amount: amount, Booking: c.Booking})
	if err != nil {
		return Payment{}, err
	}
	p.Transaction = done.Out
	p.save(ctx)
	return p, nil
}

package payment

import (
	"fmt"
	"iter"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/fsm/wallet/limits"
	"coffer/store"
)

// Checkout is the input of OpenCheckout.
type Checkout struct {
	Prefix   string         `cbor:"1,keyasint"` // of the id, as the surface has them
	Wallet   store.ID       `cbor:"2,keyasint"`
	Amount   ledger.Amount  `cbor:"3,keyasint"`
	Currency string         `cbor:"4,keyasint,omitempty"` // as the caller named it; empty for the wallet's
	Rail     string         `cbor:"5,keyasint,omitempty"` // empty for the first one offered
	Cards    bool           `cbor:"6,keyasint,omitempty"` // the door has the keys of Stripe
	Booking  wallet.Booking `cbor:"7,keyasint"`
}

// Opened is a checkout, and what its payer has to know.
type Opened struct {
	Payment  Payment `cbor:"1,keyasint"`
	Frontend string  `cbor:"2,keyasint"`           // where its page is
	Name     string  `cbor:"3,keyasint,omitempty"` // of the bank account to pay to
	IBAN     string  `cbor:"4,keyasint,omitempty"`
	BIC      string  `cbor:"5,keyasint,omitempty"`
}

// StripeKey is the secret without which nobody pays by card.
const StripeKey = "STRIPE_SECRET_KEY"

// Rejections of checkouts.
var (
	ErrNoCheckout  = fsm.Reject(fsm.NotFound, "checkout_not_found")
	ErrAlreadyPaid = fsm.Reject(fsm.Conflict, "already_paid")
	ErrExpired     = fsm.Reject(fsm.Conflict, "already_expired")
)

// checkoutLifetime is how long limits wait for the money. What comes later is
// credited all the same.
const checkoutLifetime = store.Day

// OpenCheckout says how money will come into a wallet. Nothing moves until the rail
// says that it has come.
var OpenCheckout = fsm.Command[Checkout, Opened]{
	Name: "payment.open_checkout/1",
	Rejects: fsm.Rejections{wallet.ErrNotFound, wallet.ErrInactive, ledger.ErrCurrency, wallet.ErrDepositCap, wallet.ErrNoRail,
		identity.ErrAuthRequired},
	Words: fsm.Words{Title: "New checkout"},
}

func openCheckout(ctx *fsm.Context, c Checkout) (Opened, error) {
	if ctx.Actor.Kind != fsm.User {
		return Opened{}, identity.ErrAuthRequired
	}
	w, ok := wallet.Owned(ctx, store.ID(ctx.Actor.ID), c.Wallet)
	if !ok {
		return Opened{}, wallet.ErrNotFound
	}
	if a, _ := ledger.Get(ctx, w.ID); a.Flags&ledger.Inactive != 0 {
		return Opened{}, wallet.ErrInactive
	}
	if c.Currency != "" && c.Currency != w.Currency {
		return Opened{}, ledger.ErrCurrency.With(fsm.Text("currency", c.Currency), fsm.Text("walletCurrency", w.Currency))
	}
	counted, err := wallet.MayDeposit(ctx, &w, c.Amount)
	if err != nil {
		return Opened{}, err
	}
	p := Payment{
		ID: ctx.NewID(c.Prefix), Tenant: w.Tenant, Direction: In, Status: Requested, Owner: w.Owner, Wallet: w.ID,
		Currency: w.Currency, Amount: c.Amount, CreatedAt: ctx.Now,
		In: Incoming{ExpiresAt: ctx.Now.Add(checkoutLifetime), Counted: counted, Booking: c.Booking},
	}
	if p.Rail, err = railIn(ctx, w.Tenant, &c); err != nil {
		return Opened{}, err
	}
	opened := Opened{Frontend: settings.Frontend(ctx)}
	if p.Rail == Bank {
		account, _ := BankOf(ctx, w.Tenant)
		opened.Name, opened.IBAN, opened.BIC = account.Name, account.Number, account.BIC
		p.In.Reference = newReference(ctx)
	}
	limits.Expect(ctx, p.Owner, counted)
	payments.Put(ctx, p)
	opened.Payment = p
	return opened, nil
}

// railIn chooses the rail of a checkout: the one asked for, or the first that is
// offered. The sandbox stands in for cards only while there are none.
func railIn(ctx *fsm.Context, tenant string, c *Checkout) (string, error) {
	_, noBank := BankOf(ctx, tenant)
	switch {
	case c.Rail == Stripe && !c.Cards:
		return "", wallet.ErrNoRail.With(fsm.Text("missing", StripeKey))
	case c.Rail == Stripe, c.Rail == "" && c.Cards:
		return Stripe, nil
	case c.Rail == Bank, c.Rail == "" && noBank == nil:
		return Bank, noBank
	case c.Cards:
		return "", wallet.ErrNoRail
	case settings.StubDeposit.Of(ctx) && settings.Sandbox.Of(ctx):
		return Sandbox, nil
	case c.Rail == "":
		return "", noBank
	}
	return "", wallet.ErrNoRail.With(fsm.Text("missing", settings.Sandbox.Name))
}

// Expiry is the input of ExpireCheckouts.
type Expiry struct {
	IDs    []store.ID `cbor:"1,keyasint"`
	Reason string     `cbor:"2,keyasint,omitempty"` // why there is no way to pay any more
}

// ExpireCheckouts ends checkouts that nobody has paid in time, or that the rail does
// not take. It leaves out whatever has changed since somebody looked.
var ExpireCheckouts = fsm.Command[Expiry, fsm.Nothing]{
	Name: "payment.expire_checkouts/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted},
}

func expireCheckouts(ctx *fsm.Context, c Expiry) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Node && ctx.Actor.Kind != fsm.Service {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	for _, id := range c.IDs {
		p, ok := payments.Get(ctx, id)
		if !ok || p.Direction != In || p.Status != Requested || ctx.Actor.Kind == fsm.Node && p.In.ExpiresAt > ctx.Now {
			continue
		}
		p.ended(ctx, Expired)
		p.Reason = c.Reason
		payments.Put(ctx, p)
	}
	return fsm.Nothing{}, nil
}

// ended moves a checkout on. Limits need not expect its money any more.
func (p *Payment) ended(ctx *fsm.Context, s Status) {
	if p.In.Counted != 0 {
		limits.Expect(ctx, p.Owner, -p.In.Counted)
	}
	p.Status, p.In.Counted, p.EndedAt = s, 0, ctx.Now
}

// Expiring visits open checkouts, the one that expires first ahead of all others.
func Expiring(r store.Reader) iter.Seq[Payment] {
	return func(yield func(Payment) bool) {
		for _, p := range expiring.Scan(r, store.All{}, nil) {
			if !yield(p) {
				return
			}
		}
	}
}

// Owned returns a payment if it is the user's.
func Owned(r store.Reader, owner store.ID, d Direction, id store.ID) (Payment, bool) {
	p, ok := payments.Get(r, id)
	if !ok || p.Owner != owner || p.Direction != d {
		return Payment{}, false // nothing of somebody else's payment may show
	}
	return p, true
}

func expectedAddsUp(v *store.View) error {
	open := map[store.ID]int64{}
	for _, p := range payments.Scan(v, store.All{}, nil) {
		if p.Direction == In && p.Status != Requested && p.In.Counted != 0 {
			return fmt.Errorf("%s is %s and still expected", p.ID, p.Status)
		}
		if p.In.Counted != 0 {
			open[p.Owner] += p.In.Counted
		}
	}
	return limits.CheckExpected(v, open)
}

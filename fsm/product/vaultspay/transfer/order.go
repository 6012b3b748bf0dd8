package transfer

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Order is the input of Send. It names a receiver or a contact.
type Order struct {
	Sender    uint64        `cbor:"1,keyasint,omitempty"` // 0 for the app's primary account in the currency
	Currency  string        `cbor:"2,keyasint,omitempty"`
	Amount    ledger.Amount `cbor:"3,keyasint"`
	Receiver  uint64        `cbor:"4,keyasint,omitempty"`
	To        Destination   `cbor:"5,keyasint,omitempty"`
	Narration string        `cbor:"6,keyasint"`           // encrypted
	Reference string        `cbor:"7,keyasint,omitempty"` // the app's own name of it
	Facts     string        `cbor:"8,keyasint,omitempty"` // keyed hash of purpose and narration
}

// Destination is a contact with what the door has read in it.
type Destination struct {
	Contact uint64        `cbor:"1,keyasint,omitempty"`
	Payee   account.Payee `cbor:"2,keyasint,omitempty"`
	Sealed  string        `cbor:"3,keyasint,omitempty"` // a payment.BankAccount under the sender's key
	Ours    store.ID      `cbor:"4,keyasint,omitempty"` // the wallet behind an IBAN of ours, in whichever app
	Foreign bool          `cbor:"5,keyasint,omitempty"`
	Fails   string        `cbor:"6,keyasint,omitempty"` // why the sandbox will refuse it
}

// Rejections of transfers. ErrLimit has the detail "slug".
var (
	ErrNoReceiver = fsm.Reject(fsm.NotFound, "receiver_account_not_found")
	ErrLimit      = fsm.Reject(fsm.Limited, "transfer_limit_exceeded")
)

// Payer returns the account of an app that is to pay.
func (o *Order) Payer(r store.Reader, tenant string) (account.Account, error) {
	a, ok := account.Get(r, tenant, o.Sender)
	if o.Sender == 0 {
		if !slices.Contains(account.Currencies, o.Currency) {
			return a, account.ErrCurrency
		}
		own, _ := holder.Own(r, tenant)
		a, ok = account.Primary(r, tenant, own.Number, o.Currency)
	}
	if !ok {
		return a, account.ErrNotFound
	}
	return a, nil
}

// route is the way of a transfer: to an account of ours, or else over a rail.
type route struct {
	from, to account.Account
	rail     string
	// unclaimed says that the app takes over the money of a deleted holder.
	unclaimed bool
}

// route refuses an order for what it names, then for state, then for limits.
func (o *Order) route(ctx *fsm.Context) (way route, err error) {
	if way.from, err = o.Payer(ctx, ctx.Actor.Tenant); err != nil {
		return way, err
	}
	if way.to, err = o.payee(ctx, &way.from); err != nil {
		return way, err
	}
	if way.to.Wallet == way.from.Wallet {
		return way, wallet.ErrSameWallet
	}
	if way.to.Wallet == "" {
		way.rail, err = payment.RailOf(ctx, way.from.Tenant)
	} else {
		err = takesPart(&way.to, way.from.Currency)
	}
	h, present := holder.Get(ctx, way.from.Tenant, way.from.Holder)
	if way.unclaimed = !present && takesOver(ctx, &way.to); way.unclaimed {
		if wallet.Screened(ctx, way.from.Wallet) {
			return way, account.ErrInactive
		}
		return way, cmp.Or(err, fits(ctx, &way.from, o.Amount))
	}
	if wallet.Stopped(ctx, way.from.Wallet) {
		err = account.ErrInactive
	}
	return way, cmp.Or(h.MaySend(ctx), takesPart(&way.from, cmp.Or(o.Currency, way.from.Currency)), err, o.withinLimits(ctx, &way.from))
}

// takesOver tells that the app's treasury moves money to an account of the app itself. That is the
// one way out of a deleted holder's account; from there the app can pay it to whom it is owed.
func takesOver(ctx *fsm.Context, to *account.Account) bool {
	own, _ := holder.Own(ctx, ctx.Actor.Tenant)
	_, err := identity.AuthorizeKey(ctx, ctx.Actor, "treasury", ctx.Now)
	return !legacyHasNoTakeover(ctx) && err == nil && to.Tenant == own.Tenant && to.Holder == own.Number
}

// payee returns the account of ours that gets the money; it is zero for another bank.
func (o *Order) payee(r store.Reader, from *account.Account) (account.Account, error) {
	if o.To.Contact == 0 {
		to, ok := account.Get(r, from.Tenant, o.Receiver)
		if !ok {
			return to, ErrNoReceiver
		}
		return to, nil
	}
	if c, ok := ContactOf(r, from.Tenant, o.To.Contact); !ok || o.To.Sealed == "" || c.Holder != 0 && c.Holder != from.Holder {
		return account.Account{}, ErrNoContact
	}
	to, _ := account.OfWallet(r, o.To.Ours)
	return to, nil
}

func takesPart(a *account.Account, currency string) error {
	switch {
	case a.Status != account.Active:
		return account.ErrInactive
	case a.Currency != currency:
		return account.ErrCurrency
	}
	return nil
}

func (o *Order) withinLimits(ctx *fsm.Context, from *account.Account) error {
	if l, exceeded := account.Exceeded(ctx, account.OfUser(from.Holder), account.Transfer, from.Currency, o.Amount); exceeded {
		return ErrLimit.With(fsm.Text("slug", l.Slug("VP_DIRECT_TRANSFER")))
	}
	return fits(ctx, from, o.Amount)
}

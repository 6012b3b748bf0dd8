package payment

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
)

// depositBooking is how a bank transfer without a checkout stands in the chain. It earns no score.
var depositBooking = wallet.Booking{Module: "qpaynet"}

// deposit credits a bank's credit to a wallet of AEVION at once, as a payment without a checkout.
// No cap applies, because the money has come. A rejection leaves no trace: wallet.ErrInactive for
// a closed wallet, ledger.ErrCurrency, wallet.ErrRefConflict for an id that is booked, or
// ledger.ErrTooLarge.
func deposit(ctx *fsm.Context, w wallet.Wallet, r *Receipt) (Payment, error) {
	p := Payment{
		Tenant: w.Tenant, Direction: In, Rail: Bank, Owner: w.Owner, Wallet: w.ID, Currency: w.Currency, Amount: r.Amount,
		CreatedAt: ctx.Now, In: Incoming{Booking: depositBooking, ExpiresAt: ctx.Now},
	}
	switch {
	case w.Status == wallet.Closed:
		return Payment{}, wallet.ErrInactive
	case r.Currency != w.Currency:
		return Payment{}, ledger.ErrCurrency.With(fsm.Text("currency", r.Currency), fsm.Text("walletCurrency", w.Currency))
	case p.taken(ctx, r.External):
		return Payment{}, wallet.ErrRefConflict
	}
	p.ID = ctx.NewID("dep")
	return p.credit(ctx, r.External)
}

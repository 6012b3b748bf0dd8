package payment

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
)

// depositBooking describes the chain entry of a bank transfer that has no checkout. Such a transfer earns no reputation
// score.
var depositBooking = wallet.Booking{Module: "qpaynet"}

// deposit books a credit on the bank account to a wallet of AEVION, as a payment without a checkout. It applies no deposit
// cap, because the money has already arrived. A rejection changes nothing. The rejections are wallet.ErrInactive for a
// closed wallet, ledger.ErrCurrency, wallet.ErrRefConflict for an id that is already booked, and ledger.ErrTooLarge.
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

package unclaimed

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/store"
)

// ErrNoDebit answers an Order whose line is not the debit of a lost payout of that amount.
var ErrNoDebit = fsm.Reject(fsm.Conflict, "unclaimed_debit_unfit")

// LostDebits returns the waiting debits that may have paid some of the money before a restore, newest first.
func (m *Money) LostDebits(r store.Reader) []payment.Unmatched {
	return payment.LostDebits(r, m.Platform, m.leavesIn())
}

// leavesIn is the currency in which a bank would pay the money.
func (m *Money) leavesIn() string {
	if m.Exit == AsDollars {
		return "USD"
	}
	return m.Currency
}

// AmountOf is how much of the money a debit stands for. It is zero if the money does not leave in that currency.
func (m *Money) AmountOf(u *payment.Unmatched) ledger.Amount {
	switch {
	case m.Exit == AsDollars && u.Currency == "USD":
		return min(u.Amount, ledger.MaxAmount/usdcPerCent) * usdcPerCent
	case m.Exit == ToBank && u.Currency == m.Currency:
		return u.Amount
	}
	return 0
}

// bookDebit settles the new payout of an order by its line.
func (o *Order) bookDebit(ctx *fsm.Context, platform string, p *payment.Payment) error {
	u, found := payment.GetUnmatched(ctx, platform, o.Debit)
	if !found || p.Rail != payment.Bank || !u.MayBeLostPayout(ctx) {
		return ErrNoDebit
	}
	err := p.SettleBy(ctx, &u)
	if _, isRefused := fsm.AsRejection(err); isRefused {
		return ErrNoDebit
	}
	return err
}

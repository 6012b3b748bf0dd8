package funds_test

import (
	"testing"

	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/store"
)

func TestAPayoutIsShortWhileARecallOfItsMoneyIsFlagged(t *testing.T) {
	f := start(t)
	id := f.resolve(f.payout(100), funds.Approve)
	isShort := func() (short bool) {
		f.Read(func(v *store.View) {
			p, _ := payment.Get(v, identity.VirtuOZ, id)
			short = payment.Short(v, identity.VirtuOZ)(&p)
		})
		return short
	}
	f.Equal(isShort(), false)
	f.state(payment.Receipt{External: "first", Amount: 1000, Debit: true, Reversal: true})
	f.Equal(isShort(), true)
}

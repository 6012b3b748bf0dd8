package funds_test

import (
	"testing"

	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/store"
)

func TestAPayoutThatIsLeftOutFailsAndReleasesItsHold(t *testing.T) {
	f := start(t)
	id := f.resolve(f.payout(100), funds.Approve)
	f.has(900, 100)
	bank.By(f.Bank, bank.Root, payment.LeaveOut, payment.Omissions{Tenant: identity.VirtuOZ, Payouts: []payment.Omission{{Payout: id, Cause: "has no bank"}}})
	f.Read(func(v *store.View) {
		p, _ := payment.Get(v, identity.VirtuOZ, id)
		f.Equal(p.Attention(), payment.IsLeftOut)
	})
	bank.By(f.Bank, bank.Root, payment.FailLeftOut, payment.Omitted{Tenant: identity.VirtuOZ, Payout: id})
	f.has(1000, 0)
}

package transfer_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/store"
)

func TestATransferThatIsLeftOutFailsWithoutAnEntryOfTheBank(t *testing.T) {
	f := start(t)
	id, app := f.send().Payment, f.Actor
	f.As(operator)
	fsmtest.Must(f.Machine, payment.LeaveOut, payment.Omissions{Tenant: identity.VaultsPay, Payouts: []payment.Omission{{Payout: id, Cause: "has no bank"}}})
	f.Read(func(v *store.View) {
		p, _ := payment.Get(v, identity.VaultsPay, id)
		f.Equal(p.Attention(), payment.IsLeftOut)
	})
	fsmtest.Must(f.Machine, payment.FailLeftOut, payment.Omitted{Tenant: identity.VaultsPay, Payout: id})
	f.As(app)
	f.has(1000, 0, 0)
	f.Equal(len(f.entries()), 0)
}

package funds_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/store"
)

func TestStaffSplitNoSumThatHasTheirOwnPayout(t *testing.T) {
	f := start(t)
	payout := f.resolve(f.payout(100), funds.Approve)
	bank.By(f.Bank, bank.Root, payment.ExportPayouts, payment.Export{Tenant: identity.VirtuOZ})
	_, roles := payment.Clearers(identity.VirtuOZ)
	clerk := f.Staff("clerk", roles[0])
	bank.By(f.Bank, bank.Root, identity.GrantRole, identity.RoleChange{Subject: identity.Subject{Tenant: identity.VirtuOZ, User: f.user}, Role: roles[0]})
	owner := f.LogIn(f.ann)
	f.ImportLine(payment.Line{Day: payment.DayOf(f.Clock), Amount: -105, Currency: "USD", References: []string{"sum"}}, payment.Receipt{External: "sum"})
	split := payment.Clear{Tenant: identity.VirtuOZ, As: payment.AsSplit, Payouts: []payment.Share{{Payout: payout}}}
	f.Read(func(v *store.View) {
		line, _ := payment.FindUnmatched(v, identity.VirtuOZ, payment.Bank, "sum")
		split.ID = line.ID
	})

	f.As(owner)
	_ = fsmtest.Rejects(f.Machine, payment.ClearLine, split, identity.ErrSecondPerson)
	bank.By(f.Bank, clerk, payment.ClearLine, split)
	f.Read(func(v *store.View) {
		p, _ := payment.Get(v, identity.VirtuOZ, payout)
		f.Equal(p.Status, payment.Settled)
	})
}

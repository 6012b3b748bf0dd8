package wallet_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Another domain declares its operation and calls Move: limits, fee, sums and
// traces are those of the customer who pays, whoever asks.
func TestAnotherDomainMovesACustomersMoney(t *testing.T) {
	for name, who := range map[string]fsm.Actor{
		"a key of the tenant": {Kind: fsm.Service, Tenant: identity.AEVION, ID: "key"}, "a node": {Kind: fsm.Node, ID: "node-1"},
	} {
		t.Run(name, func(t *testing.T) {
			b := bank.New(t, fsmtest.Options{}, bursary())
			from, to := two(b)
			ann := store.ID(b.Actor.ID)
			b.Set("QPAYNET_KYC_THRESHOLD", "100") // 10,000 tiyin
			b.As(who)
			charge := wallet.Transfer{From: from, To: to, Amount: 10_000, Reference: "order", Booking: wallet.Booking{Module: "shop"}}
			got := fsmtest.Must(b.Machine, chargeWallet, charge)
			b.Equal([]ledger.Amount{got.Fee, b.Balance(from), b.Balance(to)}, []ledger.Amount{10, 50_000_000 - 10_010, 10_000})
			b.Equal(fsmtest.Must(b.Machine, chargeWallet, charge).Repeated, true)
			charge.Reference = ""
			fsmtest.Rejects(b.Machine, chargeWallet, charge, wallet.ErrKYCRequired)
			charge.Amount = 10_000_001
			fsmtest.Rejects(b.Machine, chargeWallet, charge, errCharge)
			fsmtest.Rejects(b.Machine, chargeWallet, wallet.Transfer{From: "wal_0", To: to, Amount: 1}, wallet.ErrNotFound)
			b.Read(func(v *store.View) {
				f := ledger.FactAt(v, ledger.Size(v)-1)
				b.Equal([]any{f.Module, f.Kind, f.Actor()}, []any{"shop", "settlement", ann})
				for _, row := range identity.AuditOf(v, identity.AEVION, identity.MoneyTrail, ann, 0) {
					b.Equal([]any{row.Action, row.Actor}, []any{"merchant_charge", store.ID(who.ID)})
					break
				}
			})
		})
	}
}

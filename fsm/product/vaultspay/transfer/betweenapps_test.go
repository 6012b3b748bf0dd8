package transfer_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/product/vaultspay/transfer"
	"coffer/store"
)

func TestMoneyBetweenAppsStaysInTheApplianceFromVersion2On(t *testing.T) {
	other := newFixture(bank.New(t, fsmtest.Options{Version: 1}), "Ann")
	f := newFixture(other.Bank, "Bob")
	send := func(amount ledger.Amount) {
		order := f.order(amount)
		order.To.Ours = other.ann.Wallet
		fsmtest.Must(f.Machine, transfer.Send, order)
	}
	books := func(sender, receiver payment.Books) {
		t.Helper()
		f.Read(func(v *store.View) {
			f.Equal(append(payment.BooksOf(v, f.ann.Tenant), payment.BooksOf(v, other.ann.Tenant)...), []payment.Books{sender, receiver})
			f.Equal(len(payment.Faults(v, f.ann.Tenant))+len(payment.Faults(v, other.ann.Tenant)), 0)
		})
	}
	send(100)
	books(payment.Books{Currency: "AED", Supply: 900, Funded: 1000, Withdrawn: 100}, payment.Books{Currency: "AED", Supply: 1100, Funded: 1100})

	bank.By(f.Bank, operator, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 2})
	send(250)
	books(payment.Books{Currency: "AED", Supply: 650, Funded: 1000, Withdrawn: 100, FromApps: -250},
		payment.Books{Currency: "AED", Supply: 1350, Funded: 1100, FromApps: 250})
	f.has(650, 0, 350)
	other.has(1350, 0, 0)
}

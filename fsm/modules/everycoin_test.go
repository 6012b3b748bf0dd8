package modules_test

import (
	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

// watchedCoins come from a chain, and some leave again although staff want to cancel that.
func watchedCoins(b *bank.Bank) {
	defer b.As(b.Actor)
	officer, customer := b.Staff("Cleo", rbac.Compliance), b.Customer("Hal")
	bank.By(b, customer, compliance.SubmitKYC, b.Application(customer, "Hal"))
	bank.By(b, officer, compliance.DecideKYC, compliance.Decision{User: store.ID(customer.ID), Status: kyc.Verified})
	to := bank.By(b, customer, custody.Allocate, custody.Allocation{Asset: "BTC", Network: "bitcoin"}).Address.Text
	bank.By(b, custody.Machine, custody.Ingest, custody.Observation{
		Type: custody.TransferIn, Network: "bitcoin", At: 1, TxID: "aa", Asset: "BTC", Address: to, Amount: "100000000", Confirmations: 3,
	})
	terms := custody.Terms{Asset: "BTC", Network: "bitcoin", Amount: 500, To: "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4", Note: "sealed"}
	w := bank.By(b, customer, custody.Request, custody.Order{Terms: terms})
	bank.By(b, officer, custody.Sign, custody.Signature{ID: w.ID, Digest: w.Digest()})
	bank.By(b, officer, custody.RollBack, custody.Rollback{ID: w.ID, Reason: "sealed"})
	bank.By(b, custody.Machine, custody.Ingest, custody.Observation{
		Type: custody.TransferOut, Network: "bitcoin", At: 2, Withdrawal: w.ID, TxID: "bb", Confirmations: 3, NetworkFee: "7",
	})
	b.AsNode(func() { fsmtest.Must(b.Machine, custody.AttendDue, fsm.Nothing{}) })
}

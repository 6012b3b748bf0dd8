package modules_test

import (
	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/vaultspay/account"
	"coffer/store"
)

// numberedAccounts opens one, lends to it, funds it and closes its day.
func numberedAccounts(b *bank.Bank) {
	defer b.As(b.Actor)
	app := b.NewApp()
	opened := app.Account(b.Holder("Amal").Number, "AED")
	app.Lend(opened.Number, 500)
	app.Fund(opened.Number, 1000)
	b.Advance(store.Day)
	b.AsNode(func() { fsmtest.Must(b.Machine, account.CloseDays, fsm.Nothing{}) })
}

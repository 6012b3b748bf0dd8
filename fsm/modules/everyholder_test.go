package modules_test

import (
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/store"
)

// holders has one user of an app blocked, and another rejected and deleted.
func holders(b *bank.Bank) {
	defer b.As(b.Actor)
	b.NewApp()
	stays, leaves := b.VerifiedHolder("stays"), b.VerifiedHolder("leaves")
	var look holder.Look
	b.Read(func(v *store.View) { look.File = leaves.Record(v).Files[0] })
	fsmtest.Must(b.Machine, holder.Update, holder.Change{Holder: stays.Number, Status: holder.Blocked})
	fsmtest.Must(b.Machine, holder.ViewFile, look)
	fsmtest.Must(b.Machine, holder.Decide, holder.Decision{Holder: leaves.Number, Reason: "sealed"})
	fsmtest.Must(b.Machine, holder.Delete, holder.Deletion{Holder: leaves.Number})
}

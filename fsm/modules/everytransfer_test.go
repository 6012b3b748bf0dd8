package modules_test

import (
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/vaultspay/transfer"
)

// directTransfers pays to a contact, and has two credentials say that it arrived.
func directTransfers(b *bank.Bank) {
	defer b.As(b.Actor)
	app := b.NewApp()
	from := app.Account(b.VerifiedHolder("Tariq").Number, "AED")
	app.Fund(from.Number, 9000)
	contact := transfer.Contact{Title: "sealed", Payee: "sealed", IBAN: "hash"}
	fsmtest.Must(b.Machine, transfer.RemoveContact, transfer.Removal{Contact: fsmtest.Must(b.Machine, transfer.AddContact, contact).Number})
	contact.Holder = from.Holder
	to := transfer.Destination{Contact: fsmtest.Must(b.Machine, transfer.AddContact, contact).Number, Sealed: "sealed"}
	sent := fsmtest.Must(b.Machine, transfer.Send, transfer.Order{Sender: from.Number, Amount: 4321, To: to, Narration: "sealed", Reference: "rent", Facts: "hash"})
	entry := fsmtest.Must(b.Machine, transfer.ReportEntry, transfer.Report{Type: transfer.Settled, Transaction: sent.UUID, Amount: 4321, Currency: "AED", Reference: "line"})
	bank.By(b, app.Second, transfer.DecideEntry, transfer.Decision{Entry: entry.Number, Approve: true, Remarks: "sealed"})

	b.Set("COFFER_SANDBOX", "0")
	b.Set("VAULTSPAY_BANK_ACCOUNT", "Example Ltd;AE070331234567890123456;BOMLAEAD")
	fsmtest.Must(b.Machine, transfer.Send, transfer.Order{Sender: from.Number, Amount: 1, To: to}) // The restore revives it, which is an event.
	b.Set("COFFER_SANDBOX", "1")
}

package modules_test

import (
	"strings"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/fsm/wallet"
	"coffer/store"
)

// bankLinks sends a batch and fetches a file, until the link meets a batch that it does not know.
func bankLinks(b *bank.Bank) {
	defer b.As(b.Actor)
	const tenant = identity.AEVION
	b.Register("linked@example.org")
	from := b.Open("KZT", "", 5000)
	b.Set("COFFER_SANDBOX", "0")
	defer b.Set("COFFER_SANDBOX", "1")
	p := fsmtest.Must(b.Machine, payment.RequestPayout, payment.Payout{Method: "card", Destination: "sealed", Transfer: wallet.Transfer{Booking: bank.Withdrawals, From: from, Amount: 700}})
	bank.By(b, bank.Root, payment.AllowFile, payment.WantedFile{
		Tenant: tenant, SHA256: "hash", Columns: "date=day", Sums: []payment.FileSum{{Currency: "KZT", Credits: 5, Debits: 3}}, Outcomes: 1, Reports: 1,
	})
	bank.By(b, bank.Root, payment.SupplyAddress, payment.Addressed{Tenant: tenant, Payout: p.Payment.ID, Address: "sealed"})
	bank.By(b, b.Admin(), payment.ApprovePayout, payment.Review{ID: p.Payment.ID})

	b.As(bank.Root)
	days := link.Calendar{Cutoffs: []int64{9 * 3600}, Zone: "UTC", Weekdays: 0b0111110, Target: true, Closed: []payment.Day{20271224}}
	fsmtest.Must(b.Machine, link.Set, link.Config{Tenant: tenant, Send: "file:///in", Fetch: "file:///out", Every: store.Minute, Silence: store.Hour, Calendar: days})
	fsmtest.Must(b.Machine, link.Start, link.Starting{Tenant: tenant, Revision: 1})
	l := fsmtest.Must(b.Machine, link.Run, link.Named{Tenant: tenant})
	hash := link.Hash(strings.Repeat("a", 64))
	batch := link.Numbered{Tenant: tenant}
	b.AsNode(func() {
		batch.Number = fsmtest.Must(b.Machine, link.MakeBatch, link.Making{Link: l.Ref(), Only: []store.ID{p.Payment.ID}}).Number
		fsmtest.Must(b.Machine, link.Recheck, batch)
		broken := link.Renamed{Tenant: tenant, Number: batch.Number, Part: ".0.part"}
		fsmtest.Must(b.Machine, link.BeginUpload, link.Upload{Link: l.Ref(), Number: batch.Number, SHA256: hash, Part: broken.Part, Name: "1.xml"})
		fsmtest.Must(b.Machine, link.CancelUpload, broken)
		fsmtest.Must(b.Machine, link.RetryUpload, broken)
		fsmtest.Must(b.Machine, link.BeginSending, link.Upload{Link: l.Ref(), Number: batch.Number, SHA256: hash, Part: ".1.part", Name: "1.xml"})
		fsmtest.Must(b.Machine, link.FinishSending, link.Renamed{Tenant: tenant, Number: batch.Number, Part: ".1.part"})
		fsmtest.Must(b.Machine, link.RecordAttempt, link.Attempt{Link: l.Ref(), Direction: link.Send, Answers: 1, Fault: "sealed"})
		fsmtest.Must(b.Machine, link.RecordSilence, link.Silent{Tenant: tenant, Silence: link.Silence{Batch: batch.Number}})
		fsmtest.Must(b.Machine, link.RecordBacklog, link.Backlog{Link: l.Ref(), Files: []link.File{{Tenant: tenant, SHA256: hash, Status: link.Held, Name: "sealed"}}})
	})
	fsmtest.Must(b.Machine, link.Accept, link.Acceptance{Tenant: tenant, Hash: hash})
	fsmtest.Must(b.Machine, link.Dismiss, link.Acceptance{Tenant: tenant, Hash: hash})
	fsmtest.Must(b.Machine, link.Confirm, batch)
	fsmtest.Must(b.Machine, link.Resend, link.Resending{Tenant: tenant, Number: batch.Number})
	fsmtest.Must(b.Machine, link.WriteOut, batch)
	fsmtest.Must(b.Machine, link.NoteCopy, batch)
	b.AsNode(func() {
		fsmtest.Must(b.Machine, link.RecordImport, link.File{Tenant: tenant, SHA256: hash, Status: link.Imported, Name: "sealed"})
		fsmtest.Must(b.Machine, link.Halt, link.Halting{Link: l.Ref(), Number: 99})
	})
	fsmtest.Must(b.Machine, link.Stop, link.Named{Tenant: tenant})
}

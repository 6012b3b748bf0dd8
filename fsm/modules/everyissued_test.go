package modules_test

import (
	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/vaultspay/issuing"
)

// issuedCards takes a physical and a virtual card through their lives.
func issuedCards(b *bank.Bank) {
	defer b.As(b.Actor)
	app, m := b.NewApp(), b.Machine
	user := b.VerifiedHolder("cardholder").Number
	account := app.Account(user, "AED").Number

	plastic := b.IssueCard(user, account, issuing.Physical)
	it := issuing.Subject{Card: plastic.Number, Remarks: "sealed"}
	fsmtest.Must(m, issuing.RevealCard, issuing.Look{Subject: it, At: issuing.ItsCVV})
	fsmtest.Must(m, issuing.EnrolCard, issuing.Choice{Subject: it})
	fsmtest.Must(m, issuing.ChangeAccount, issuing.NewAccount{Subject: it, Account: app.Account(user, "AED").Number})
	fsmtest.Must(m, issuing.BlockCard, it)
	fsmtest.Must(m, issuing.ResumeCard, it)
	fsmtest.Must(m, issuing.DeclineReport, b.ReportCard(plastic, issuing.Other))
	fsmtest.Must(m, issuing.ToggleFreeze, it)
	renewed := fsmtest.Must(m, issuing.RenewCard, b.ReportCard(plastic, issuing.Damaged))
	fsmtest.Must(m, issuing.RevealBatch, issuing.Batch{Cards: []uint64{renewed.Number}})
	last := fsmtest.Must(m, issuing.ReplaceCard, issuing.Replacement{Subject: b.ReportCard(renewed, issuing.NotReceived), PANs: b.PANs()})
	fsmtest.Must(m, issuing.CloseCard, issuing.Subject{Card: last.Number})

	it.Card = b.IssueCard(user, account, issuing.Virtual).Number
	fsmtest.Must(m, issuing.ApplyConversion, issuing.Application{Subject: it, Address: "sealed"})
	fsmtest.Must(m, issuing.DecideConversion, issuing.Choice{Subject: it, Yes: true})
	fsmtest.Must(m, issuing.MakeLink, issuing.NewLink{Subject: it, Purpose: issuing.ToView})
	link := fsmtest.Must(m, issuing.MakeLink, issuing.NewLink{Subject: it, Purpose: issuing.ToSetPIN})
	fsmtest.Must(m, issuing.UseLink, issuing.Visit{Link: link.ID, PIN: issuing.PIN{Hash: bank.PIN, Sealed: "sealed"}})
	b.AsNode(func() { fsmtest.Must(m, issuing.AttendDue, fsm.Nothing{}) })
}

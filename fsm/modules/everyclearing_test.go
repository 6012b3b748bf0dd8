package modules_test

import (
	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/outbox"
	"coffer/fsm/product/vaultspay/account"
	"coffer/fsm/product/vaultspay/clearing"
	"coffer/fsm/product/vaultspay/issuing"
)

// cardPayments takes one purchase all the way. It leaves some of it held, and its account below zero.
func cardPayments(b *bank.Bank) {
	defer b.As(b.Actor)
	app := b.NewApp()
	h := b.VerifiedHolder("Payer")
	card := b.IssueCard(h.Number, app.Account(h.Number, "AED").Number, issuing.Virtual)
	app.Lend(card.Account, 10_000)
	fsmtest.Must(b.Machine, clearing.SetSecurity, clearing.NewSetting{Card: card.Number, Setting: clearing.Setting{ID: clearing.BlockCash, Type: account.Withdrawal, Enabled: true}})
	fsmtest.Must(b.Machine, clearing.SetControls, clearing.NewControls{Controls: clearing.Controls{Categories: clearing.Control{Blocked: clearing.ListOf("7995")}}})
	fsmtest.Must(b.Machine, clearing.SetLimit, clearing.NewLimit{Card: card.Number, ID: 1, Type: account.Purchase, Value: 5000})
	fsmtest.Must(b.Machine, outbox.AddEndpoint, outbox.Endpoint{Surface: "vaultspay", URL: "sealed", Secret: "sealed", Events: []string{outbox.DecisionRequest}, TimeoutMillis: 2000})

	r := clearing.Request{Type: account.Purchase, Entry: clearing.Contactless, Caller: 1, Message: clearing.Message{
		Reference: "unknown", Facts: "hash", Money: account.Money{Amount: 1000, Currency: "USD"}, Billed: 3700, Merchant: clearing.Merchant{Sealed: "sealed", MCC: "7011", Country: "USA"},
	}}
	fsmtest.Must(b.Machine, clearing.Authorize, r)
	r.Message.Reference, r.Message.Card.PAN = "purchase", card.PAN.Hash
	number := fsmtest.Must(b.Machine, clearing.Authorize, r).Authorization.Number
	fsmtest.Must(b.Machine, clearing.Decide, clearing.Verdict{Authorization: number, Answered: true, Approved: true})
	r.Message.Reference, r.Entry = "declined", clearing.Chip
	fsmtest.Must(b.Machine, clearing.Authorize, r)
	fsmtest.Must(b.Machine, clearing.Clear, clearing.Message{Reference: "clearing", Authorization: number, Money: account.Money{Amount: 500}, Partial: true})
	fsmtest.Must(b.Machine, clearing.Reverse, clearing.Message{Reference: "reversal", Follows: "purchase", Money: account.Money{Amount: 100}})
	fsmtest.Must(b.Machine, clearing.Refund, clearing.Message{Reference: "refund", Authorization: number, Money: account.Money{Amount: 100}})
	d := fsmtest.Must(b.Machine, clearing.OpenDispute, clearing.Claim{Payment: number, Reason: "FRAUD", Amount: 200, Description: "sealed"})
	bank.By(b, app.Second, clearing.DecideDispute, clearing.Ruling{Dispute: d.Number, Status: clearing.Credited, Remarks: "sealed"})
	b.AsNode(func() { fsmtest.Must(b.Machine, clearing.Expire, fsm.Nothing{}) })
}

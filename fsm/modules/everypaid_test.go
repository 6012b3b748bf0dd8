package modules_test

import (
	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/aevion/mask"
	"coffer/fsm/product/aevion/risk"
	"coffer/fsm/wallet"
	"coffer/store"
)

// paidByCard issues cards of ann's, of which one is revoked and one expires, and charges
// them for a merchant without a wallet, who opens one then.
func paidByCard(b *bank.Bank, ann fsm.Actor) {
	b.As(ann)
	terms := mask.Terms{Kind: "recurring", Label: "sealed", Number: "sealed", Currency: "KZT", Wallet: walletWithMoney(b, ann), Country: "KZ", Loyal: true,
		Limits: []mask.Limit{{Window: mask.Month, Amount: 1000}}, Controls: []mask.Control{{Fact: mask.Merchant, Values: []string{"hash"}, Shown: "sealed"}}}
	issue := func(proof string, change func(*mask.Issue)) mask.Card {
		in := mask.Issue{Terms: terms, Lifetime: store.Hour}
		in.Terms.Proof = proof
		change(&in)
		return fsmtest.Must(b.Machine, mask.IssueCard, in)
	}
	monthly := issue("monthly", func(*mask.Issue) {})
	issue("once", func(in *mask.Issue) { in.Terms.Once, in.Terms.Wallet = true, "" })
	short := issue("short", func(in *mask.Issue) { in.ExpiresAt = b.Clock + 20 })
	fsmtest.Must(b.Machine, mask.RevokeCard, mask.Subject{ID: issue("revoked", func(*mask.Issue) {}).ID})

	model := bank.RiskModel(risk.Amount, 5000)
	bank.By(b, bank.Root, risk.Install, risk.Installation{Model: model})
	bank.By(b, bank.Root, risk.Remove, risk.Removal{})
	bank.By(b, bank.Root, risk.Install, risk.Installation{Model: model, Shadow: true})

	b.Register("merchant@example.org")
	order := mask.Order{Proof: "monthly", Amount: 900, Merchant: mask.Name{Hash: "hash", Text: "sealed"}, Category: mask.Name{Hash: "other", Text: "sealed"},
		Country: "SE", Channel: "online", Reference: "first", Booking: wallet.Booking{Module: "bank", Score: "risk", Weight: -2}}
	paid := fsmtest.Must(b.Machine, mask.ChargeCard, order)
	order.Reference = "second"
	fsmtest.Rejects(b.Machine, mask.ChargeCard, order, mask.ErrAboveLimit)
	fsmtest.Must(b.Machine, mask.RefundCharge, mask.Refund{Charge: paid.ID, Amount: 300})
	order.Proof = "once"
	fsmtest.Must(b.Machine, mask.ChargeCard, order)
	b.Open("KZT", "", 0)
	b.Clock += 20
	b.AsNode(func() { fsmtest.Must(b.Machine, mask.RenewCard, mask.Subject{ID: short.ID}) })
	b.As(ann)
	fsmtest.Must(b.Machine, mask.RevokeCard, mask.Subject{ID: monthly.ID})
	fsmtest.Must(b.Machine, mask.ReportCharge, mask.Subject{ID: paid.ID})
	bank.By(b, b.Admin(), mask.DismissReport, mask.Dismissal{Charge: paid.ID, Reason: "sealed"})
}

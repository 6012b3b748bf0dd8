package modules_test

import (
	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/outbox"
	"coffer/fsm/payment"
	"coffer/fsm/payment/settlement"
	"coffer/fsm/product/qash/exchange"
	"coffer/store"
)

// partnerBanking funds a partner, moves the money of its user in every way, and ends both.
func partnerBanking(b *bank.Bank) {
	defer b.As(b.Actor)
	b.Set("COFFER_SANDBOX", "1")
	p := b.NewPartner()
	bank.By(b, p.Server, outbox.SetTarget, outbox.Subscribe{Surface: "qash", URL: "sealed", Secret: "sealed"})
	p.Book(payment.CreditLimit, 500, "")
	funding := payment.Manual{Kind: payment.Funded, Partner: p.Tenant.ID, Amount: 900_000, Currency: "COP", External: "line"}
	asked := bank.By(b, bank.Ana, approval.AskFor, approval.ActOf("FUNDING", payment.BookByHand, funding))
	bank.By(b, bank.Ben, approval.ApproveWish, approval.Decide{ID: asked.Wish.ID})
	fsmtest.Must(b.Machine, settlement.DepositFunds, bank.Deposit(p.Pesos, 800_000, "hash"))
	bank.By(b, p.Server, settlement.ReverseDeposit, settlement.Reverse{Transaction: p.Deposit(p.Pesos, 5).Transaction, Reason: "sealed"})
	fsmtest.Must(b.Machine, exchange.ExecuteQuote, exchange.Order{QuoteID: "drawn", Booking: bank.Partnered,
		Quote: exchange.Quote{From: "COP", To: "USD", Sold: 500_000, Bought: 117, Price: 235_737_859, ExpiresAt: b.Clock.Add(exchange.Lifetime)}})
	fsmtest.Must(b.Machine, payment.OrderPayout, bank.Payout(100, "uuid"))
	b.AsNode(func() {
		fsmtest.Must(b.Machine, payment.PlaySandbox, fsm.Nothing{})
		fsmtest.Must(b.Machine, exchange.RecordRates, exchange.Published{Feed: "https://rates.example", Rates: []exchange.Rate{{Value: 4200_0000, First: 1, Last: 3}}})
	})
	b.As(bank.Ana)
	fsmtest.Must(b.Machine, identity.ChangeStatus, identity.StatusChange{User: store.ID(p.User.ID), Status: identity.UserBanned, Reason: "sealed"})
	fsmtest.Must(b.Machine, identity.RevokePartnerKey, identity.PartnerKey{Partner: p.Tenant.ID, Key: store.ID(p.Server.ID)})
	fsmtest.Must(b.Machine, identity.SuspendPartner, identity.PartnerChange{Partner: p.Tenant.ID, Suspend: true})
}

// Package user is what a partner does for one of its users (contract, sections 3 and 4).
package user

import (
	"coffer/fsm/payment"
	"coffer/fsm/payment/settlement"
	"coffer/fsm/product/qash/exchange"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/http/api"
	"coffer/http/api/auth"
	"coffer/http/qash/wire"
	"coffer/store"
)

type area struct {
	api.Services
	quotes  auth.Signer[exchange.Quote]
	sandbox func() *bool
}

// New makes the area.
func New(s api.Services) api.Area {
	a := &area{
		Services: s, quotes: auth.NewSigner[exchange.Quote](s.Secret("AUTH_JWT_SECRET"), "qash quote "+signatureVersion),
		sandbox: api.Settings(s, func(v *store.View) bool { return settings.Sandbox.Of(v) }),
	}
	made := wire.Area("qash-user", "/api/v1/user", "User", a.accountRoutes(), a.moneyRoutes(), a.payoutRoutes(), a.historyRoutes(), a.exchangeRoutes())
	made.Events = describedEvents
	made.Tellers = map[string]api.Teller{
		settlement.DepositEvent: a.tellTransaction, settlement.ReversalEvent: a.tellTransaction,
		wallet.TransferredEvent: a.tellTransaction, exchange.TradedEvent: a.tellTransaction,
		payment.PaidEvent: a.tellPayout("payout.completed"), payment.RejectedEvent: a.tellPayout("payout.failed"),
		payment.UpdatedEvent: a.tellPayout("payout.updated"),
	}
	return made
}

func self(c *api.Call) store.ID { return store.ID(c.Actor().ID) }

// describedEvents are the webhooks of this package, for the OpenAPI document.
var describedEvents = []api.Event{
	{
		Name: "Transaction", Summary: "Money has moved, or a payout has changed", Data: wire.Transaction{},
		Types: []string{"transaction.completed", "payout.completed", "payout.failed", "payout.updated"},
	},
}

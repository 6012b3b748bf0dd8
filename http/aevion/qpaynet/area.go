// Package qpaynet is the wallet area of the AEVION surface: wallets, deposits,
// withdrawals, transfers, KYC and their administration, below /api/qpaynet.
package qpaynet

import (
	"sync"

	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/fsm/wallet"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/http/api/auth"
	"coffer/http/api/clock"
	"coffer/http/service/stripe"
	"coffer/store"
)

// Area answers /api/qpaynet.
type Area struct {
	api.Services
	sandbox func() *bool        // payments settle without any money
	cards   func() *stripe.Rail // nil while there is no key of Stripe
	keys    *auth.Keys          // of merchants
	streams api.Listeners       // of administrators
	pii     wire.PIISalt
}

// How movements of this area are booked.
var (
	deposits    = booking("")
	checkouts   = booking("qpaynet-deposit")
	charges     = booking("") // and refunds
	withdrawals = booking("qpaynet-payout")
	transfers   = booking("qpaynet-active")
)

func booking(score string) wallet.Booking {
	return wallet.Booking{Module: "qpaynet", Score: score, Weight: wire.Weights[score]}
}

// New makes the area.
func New(s api.Services, keys *auth.Keys) api.Area {
	a := &Area{Services: s, keys: keys, pii: wire.NewPIISalt(s)}
	liveOnly := api.Settings(s, func(v *store.View) bool { return settings.RefusesTestMode(v) })
	guard := stripe.Guard{LiveOnly: func() bool { return *liveOnly() }, Observe: s.ObserveStripe, Now: clock.Of(s.Reader)}
	a.cards = sync.OnceValue(func() *stripe.Rail { return stripe.Open(a.Secret, a.Egress, guard) })
	a.sandbox = api.Settings(s, func(v *store.View) bool { return settings.Sandbox.Of(v) })
	var routes []api.Route
	for _, group := range [][]api.Route{
		a.walletRoutes(),
		a.paymentRoutes(),
		a.checkoutRoutes(),
		a.cardRoutes(),
		a.depositAdminRoutes(),
		a.unmatchedRoutes(),
		a.unclaimedRoutes(),
		a.payoutRoutes(),
		a.payoutAdminRoutes(),
		a.transferRoutes(),
		a.transactionRoutes(),
		a.kycRoutes(),
		a.overviewRoutes(),
		a.adminRoutes(),
		a.webhookRoutes(),
		a.merchantRoutes(),
		a.chargeRoutes(),
		a.requestRoutes(),
		a.refundRoutes(),
		a.peopleRoutes(),
		a.auditRoutes(),
		a.analyticsRoutes(),
		a.notificationRoutes(),
		a.eventRoutes(),
	} {
		routes = append(routes, group...)
	}
	routes = append(routes, a.approvalRoutes(routes)...)
	return api.Area{
		Events: describedEvents,
		Name:   "qpaynet", Prefix: "/api/qpaynet", Tag: "QPayNet", Codes: codes, Routes: routes, Tellers: a.tellers(),
		Supplement: a.tellOtherBalances,
	}
}

// user is the id of whoever asks.
func user(c *api.Call) store.ID { return store.ID(c.Actor().ID) }

// administrators is what routes below /admin ask for.
var administrators = []string{identity.MoneyAdmin}

// Package payouts is /api/v1/assetsTransaction of MyPayVerse: payouts are asked for, decided,
// cancelled, and listed with all other transactions.
package payouts

import (
	"time"

	"coffer/fsm/outbox"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/product/mypayverse/treasury"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/http/mypayverse/wire"
	"coffer/http/service/evm"
	"coffer/store"
)

type area struct {
	api.Services
	rail *evm.Rail
	wait func() *time.Duration
}

type reply = wire.Reply[wire.Transaction]

// New makes the area.
func New(s api.Services, rail *evm.Rail) api.Area {
	a := &area{s, rail, api.Settings(s, func(v *store.View) time.Duration {
		return time.Duration(settings.MyPayVerseWait.Of(v)) * time.Microsecond
	})}
	made := wire.Area("assetsTransaction", "Transactions", a.withdrawRoutes(), listRoutes())
	made.Events = describedEvents
	made.Tellers = map[string]api.Teller{hotwallet.TransactionEvent: tell}
	return made
}

func tell(v *store.View, e outbox.Event) []api.Message {
	t := hotwallet.TransactionIn(v, &e)
	return []api.Message{{Type: e.Text("type"), Data: wire.TransactionOf(treasury.CustomerOf(v, t).Show(t))}}
}

// describedEvents are the webhooks of this package, for the OpenAPI document.
var describedEvents = []api.Event{
	{
		Name: "Transaction", Summary: "A deposit or a withdrawal has another status", Data: wire.Transaction{},
		Types: []string{
			"withdraw.waiting", "withdraw.completed", "withdraw.rejected", "withdraw.cancelled",
			"deposit.pending", "deposit.completed", "deposit.cancelled",
		},
	},
}

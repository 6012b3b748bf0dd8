// Package virtuoz is the VirtuOZ surface: wallets, escrow with disputes, and the back
// office that watches over them.
package virtuoz

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/http/virtuoz/auth"
	"coffer/http/virtuoz/cms"
	"coffer/http/virtuoz/compliance"
	"coffer/http/virtuoz/custody"
	"coffer/http/virtuoz/escrow"
	"coffer/http/virtuoz/events"
	"coffer/http/virtuoz/helpdesk"
	"coffer/http/virtuoz/kyc"
	"coffer/http/virtuoz/platform"
	"coffer/http/virtuoz/transactions"
	"coffer/http/virtuoz/users"
	"coffer/http/virtuoz/wallet"
	"coffer/http/virtuoz/wire"
	"coffer/store"
)

// areas lists what makes the parts of the surface.
var areas = []func(api.Services) []api.Area{
	escrow.New,
	wallet.New,
	custody.New,
	transactions.New,
	kyc.New,
	cms.New,
	compliance.New,
	users.New,
	helpdesk.New,
	events.New,
	platform.New,
}

// New makes the surface.
func New(s api.Services) api.Surface {
	hosts := api.Settings(s, func(v *store.View) []string { return settings.VirtuOZHosts.Of(v) })
	surface := api.Surface{
		Name: wire.Surface, Title: "VirtuOZ", Tenant: identity.VirtuOZ,
		Limits: limits(s), Hosts: func() []string { return *hosts() },
	}
	var err error
	if surface.Areas, surface.Schemes, err = auth.New(s); err != nil {
		surface.Off = err.Error()
		return surface
	}
	for _, part := range areas {
		surface.Areas = append(surface.Areas, part(s)...)
	}
	wire.Complete(s, surface.Areas)
	describe(s, &surface)
	return surface
}

// limits counts by user, and by address where nobody is known or passwords are tried.
func limits(s api.Services) api.Limits {
	classes := api.Settings(s, func(v *store.View) map[api.Rate]int64 {
		return map[api.Rate]int64{
			api.RateRead: settings.VirtuOZRateRead.Of(v), api.RateWrite: settings.VirtuOZRateWrite.Of(v),
			api.RateMoney: settings.VirtuOZRateMoney.Of(v), api.RateStrict: settings.VirtuOZRateStrict.Of(v),
		}
	})
	return func(class api.Rate, who *fsm.Actor) api.Limit {
		if who.Kind == fsm.Service { // what chains say is always taken
			return api.Limit{}
		}
		return api.Limit{Requests: int((*classes())[class]), ByUser: who.Kind == fsm.User && class != api.RateStrict}
	}
}

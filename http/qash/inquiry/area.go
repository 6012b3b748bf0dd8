// Package inquiry is the identity checks of Qash (contract, section 5): a partner starts
// one, its user hands in documents on a page, and an operator decides.
package inquiry

import (
	"coffer/fsm/identity/kyc"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/http/qash/wire"
	"coffer/store"
)

// Tag is that of all its operations in OpenAPI.
const Tag = "Identity checks"

const operatorPrefix = "/api/v1/admin/qash"

type area struct {
	api.Services
	origin func() *string // of links; empty for the address of the listener
}

// New makes one area for each kind of caller.
func New(s api.Services) []api.Area {
	a := &area{Services: s, origin: api.Settings(s, func(v *store.View) string { return originOf(s.Production, settings.QashHosts.Of(v)) })}
	partner := wire.Area("qash-kyc", "/api/v1/partner", Tag, a.startRoutes())
	partner.Events = describedEvents
	partner.Tellers = map[string]api.Teller{kyc.Created.Event(): tell, kyc.Pending.Event(): tell, kyc.Verified.Event(): tell, kyc.Rejected.Event(): tell}
	return []api.Area{
		partner,
		wire.Area("qash-kyc-status", "/api/v1/user", Tag, statusRoutes()),
		wire.Area("qash-kyc-review", operatorPrefix, Tag, a.reviewRoutes()),
		a.page(),
	}
}

// originOf is where people are sent with their documents. No request has a say in it.
func originOf(production bool, hosts []string) string {
	if !production || len(hosts) == 0 {
		return ""
	}
	return "https://" + hosts[0]
}

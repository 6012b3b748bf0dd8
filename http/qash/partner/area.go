// Package partner is what a partner does in its own name (contract, section 2).
package partner

import (
	"coffer/fsm/outbox"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/api/auth"
	"coffer/http/qash/wire"
)

type area struct {
	api.Services
	tokens *auth.Tokens
	keys   *auth.Keys
}

// New makes the area.
func New(s api.Services, tokens *auth.Tokens, keys *auth.Keys) api.Area {
	a := &area{s, tokens, keys}
	made := wire.Area("qash-partner", "/api/v1/partner", "Partner", a.userRoutes(), a.settlementRoutes(), a.statementRoutes(), a.webhookRoutes(), a.keyRoutes())
	made.Events = describedEvents
	made.Tellers = map[string]api.Teller{outbox.StatusEvent: a.tellStatus, payment.FundedEvent: a.tellFunding}
	return made
}

// describedEvents are the webhooks of this package, for the OpenAPI document.
var describedEvents = []api.Event{
	{Name: "User", Summary: "A user has another status", Data: wire.UserView{}, Types: []string{"user.status_changed"}},
	{Name: "Settlement", Summary: "A settlement balance was funded", Data: movement{}, Types: []string{"settlement.funded"}},
}

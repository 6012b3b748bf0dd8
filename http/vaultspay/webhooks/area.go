// Package webhooks is the endpoints of an app, the attempts to reach them, and its events
// (contract, section 12).
package webhooks

import (
	"coffer/fsm"
	"coffer/fsm/outbox"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/http/vaultspay/webhooks/letter"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

type area struct {
	api.Services
	privateTargets func() *bool
}

var errURLRefused = fsm.Reject(fsm.Invalid, "webhook_url_refused")

var words = wire.Words{
	errURLRefused:            wire.WebhookURLRefused.At("url", "must be a public HTTPS address without a password"),
	outbox.ErrTooMany:        wire.InvalidState.At("url", "the app already has the maximum of 5 webhook endpoints; delete one first"),
	outbox.ErrSecondDecider:  wire.InvalidState.At("events", "another webhook endpoint already decides on card payments, and an app can have only one"),
	outbox.ErrNoSubscription: wire.ResourceNotFound,
	outbox.ErrNoLetter:       wire.ResourceNotFound,
	outbox.ErrNoRecipient:    wire.Unknown("endpointId"),
}

// New makes the area.
func New(s api.Services) []api.Area {
	a := &area{s, api.Settings(s, func(v *store.View) bool { return settings.PrivateTargets.Of(v) })}
	made := wire.Area("webhooks", "/v1/webhooks", "Webhooks", words, a.configureRoutes(), a.endpointRoutes(), a.eventRoutes())
	made.Events = describedEvents
	made.Tellers = map[string]api.Teller{outbox.EndpointAdded: tellPing}
	return []api.Area{made}
}

func tellPing(*store.View, outbox.Event) []api.Message {
	return []api.Message{{Type: letter.Ping, Data: api.Empty{}}}
}

// describedEvents are the webhooks of this package, for the OpenAPI document.
var describedEvents = []api.Event{
	{Name: "Ping", Summary: "An endpoint was added", Data: api.Empty{}, Types: []string{letter.Ping}},
}

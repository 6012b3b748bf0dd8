// Package events shows what package history records: live to those who may hear of it
// (contract, section 14), and object by object to staff (section 13).
package events

import (
	"coffer/fsm"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/api"
	"coffer/http/virtuoz/wire"
)

type area struct {
	api.Services
	listeners api.Listeners
}

// New makes the area.
func New(s api.Services) []api.Area {
	a := &area{Services: s}
	return []api.Area{wire.Area("events", "Events", api.Codes{errNoObject.Code: wire.NotFound},
		api.Get("/notifications/stream", a.listen, api.Spec{
			Summary: "Live notifications as server-sent events", Auth: wire.Session, Permission: rbac.HearEvents, Media: []string{"text/event-stream"},
			Reads: []api.Parameter{api.LastEventID}, Streams: streamed(),
			Description: "It begins with stream.ready. The header Last-Event-ID goes on behind an event, at any node; one that is no longer kept gives " +
				"stream.reset: load your state again. An expired token will do while its session lives, and the stream ends with the session.",
		}),
		api.Get("/admin/events/export/{aggregate_type}/{aggregate_id}", a.export, api.Spec{
			Summary: "Read an object's events in order", Permission: rbac.ExportEvents, Rejections: fsm.Rejections{errNoObject}, NotFound: errNoObject,
			Description: "Oldest first. The events of a user include those of wallets, sessions and KYC.",
		}),
		api.Post("/admin/events/replay/{aggregate_type}/{aggregate_id}", a.replay, api.Spec{
			Summary: "Compare an object with what its events lead to", Permission: rbac.ReplayEvents, Rejections: fsm.Rejections{errNoObject}, NotFound: errNoObject,
			ReadOnly:    true,
			Description: "Money is taken from the entries of the audit chain that the events name. Of more than 20,000 events the latest are read, and no sums compared.",
		}),
	)}
}

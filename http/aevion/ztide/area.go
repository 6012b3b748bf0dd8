// Package ztide is the reputation area of the AEVION surface: scores, ranks and
// the leaderboard, below /api/ztide.
package ztide

import (
	"net/http"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/reputation"
	"coffer/http/aevion/wire"
	"coffer/http/api"
)

// Area answers /api/ztide.
type Area struct {
	api.Services
	statistics statistics
	spans      spans

	legacyLadder func() *[]reputation.Rank
}

// ServiceKey is the scheme of the key that other services ingest events with.
const ServiceKey = wire.ServiceKey

// New makes the area.
func New(s api.Services) api.Area {
	a := &Area{Services: s, legacyLadder: api.Settings(s, legacyLadderOf)}
	routes := append(a.eventRoutes(), a.boardRoutes()...)
	return api.Area{
		Name: "ztide", Prefix: "/api/ztide", Tag: "Z-Tide", Codes: codes, Routes: routes,
		Events:     describedEvents,
		Rejections: fsm.Rejections{identity.ErrAuthRequired}, Tellers: map[string]api.Teller{"reputation.rank_changed": tellRank},
	}
}

var codes = api.Codes{
	api.CodeForbidden:       {Status: http.StatusForbidden, Code: "admin_or_service_key_required", Message: "This request needs the X-ZTide-Service-Key header or a Z-Tide administrator."},
	"streak_cooldown":       {Status: http.StatusTooManyRequests, Message: "You already claimed the daily sign-in point in the last 20 hours. Try again at nextAvailableAt."},
	"invalid_source_module": {Status: http.StatusBadRequest, Message: "sourceModule, which names the product that the event comes from, must be one of the values listed in allowed."},
	"invalid_kind":          {Status: http.StatusBadRequest, Message: "This event kind has no default weight (the points that it adds to the score). Send a weight with the event."},
	"meta_too_large":        {Status: http.StatusBadRequest, Message: "meta is larger than 4096 bytes."},
}

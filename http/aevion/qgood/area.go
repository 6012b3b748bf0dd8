// Package qgood is the charity area of the AEVION surface: campaigns, donations and
// matching pools, below /api/qgood.
package qgood

import (
	"net/http"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/aevion/donation"
	"coffer/fsm/wallet"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/store"
)

// Area answers /api/qgood.
type Area struct {
	api.Services
}

const module = "qgood"

// How movements of this area are booked.
var (
	gifts     = booking("qgood-donor")
	approvals = booking("qgood-organizer")
	others    = booking("")
)

func booking(score string) wallet.Booking {
	return wallet.Booking{Module: module, Score: score, Weight: wire.Weights[score]}
}

// administrators decide on the campaigns of others.
var administrators = []string{identity.QGoodAdmin}

// New makes the area.
func New(s api.Services) api.Area {
	a := &Area{Services: s}
	var routes []api.Route
	for _, group := range [][]api.Route{a.campaignRoutes(), a.decisionRoutes(), a.donationRoutes(), a.poolRoutes(), a.statsRoutes()} {
		routes = append(routes, group...)
	}
	return api.Area{
		Name: module, Prefix: "/api/qgood", Tag: "QGood", Codes: codes, Routes: routes,
		Rejections: fsm.Rejections{identity.ErrAuthRequired},
		Events:     describedEvents,
		Tellers:    map[string]api.Teller{donation.ApprovedEvent: a.tellCampaign, donation.GivenEvent: a.tellDonation},
	}
}

var codes = api.Codes{
	api.CodeForbidden:                {Status: http.StatusForbidden, Code: "admin_only", Message: "Only a QGood administrator can do this."},
	"invalid_category":               {Status: http.StatusBadRequest, Message: "The category is not one of the campaign categories."},
	"pending_campaign_not_found":     {Status: http.StatusNotFound, Message: "The campaign does not exist or is no longer pending approval."},
	"campaign_not_active":            {Status: http.StatusBadRequest, Message: "The campaign is not active, so it does not accept donations."},
	"wallet_required":                {Status: http.StatusUnprocessableEntity, Message: "You have no wallet in the campaign's currency. Open one before you donate."},
	"active_pool_not_found":          {Status: http.StatusNotFound, Message: "The matching pool does not exist or is not active."},
	"paused_pool_not_found_or_empty": {Status: http.StatusNotFound, Message: "The matching pool does not exist, is not paused, or has no money left."},
}

// user is the id of whoever asks.
func user(c *api.Call) store.ID { return store.ID(c.Actor().ID) }

// given is a text, or null for none.
func given(text string) *string {
	if text == "" {
		return nil
	}
	return &text
}

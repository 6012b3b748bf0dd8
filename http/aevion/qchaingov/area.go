// Package qchaingov is the area of votes of the AEVION surface: proposals, ballots and
// decisions, below /api/qchaingov.
package qchaingov

import (
	"net/http"
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/aevion/governance"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/store"
)

// Area answers /api/qchaingov.
type Area struct {
	api.Services
}

const name = "qchaingov"

// booking is how votes stand in the records of others.
var booking = governance.Booking{
	Module: name, Voter: "qchaingov-voter", Vote: wire.Weights["qchaingov-voter"],
	Author: "qchaingov-author", Passed: wire.Weights["qchaingov-author"], Rejected: 1,
}

// administrators open votes and end them.
var administrators = []string{identity.QChainGovAdmin}

// New makes the area.
func New(s api.Services) api.Area {
	a := &Area{s}
	return api.Area{
		Events: describedEvents,
		Name:   name, Prefix: "/api/qchaingov", Tag: "QChainGov", Codes: codes, Tellers: a.tellers(),
		Rejections: fsm.Rejections{identity.ErrAuthRequired},
		Routes:     slices.Concat(a.proposalRoutes(), a.voteRoutes(), a.decisionRoutes(), a.statsRoutes()),
	}
}

var codes = api.Codes{
	api.CodeForbidden:          {Status: http.StatusForbidden, Code: "admin_only", Message: "This needs an administrator of QChainGov."},
	"second_person_required":   {Status: http.StatusForbidden, Message: "Nobody decides on a proposal of their own."},
	"invalid_category":         {Status: http.StatusBadRequest, Message: "This category is not known."},
	"invalid_voteMode":         {Status: http.StatusBadRequest, Message: "This way to vote is not known."},
	"invalid_options":          {Status: http.StatusBadRequest, Message: "Give 2 to 10 different options of at most 80 characters; yes-no-abstain has its own."},
	"proposal_not_found":       {Status: http.StatusNotFound, Message: "There is no such proposal."},
	"draft_proposal_not_found": {Status: http.StatusNotFound, Message: "There is no such draft."},
	"open_proposal_not_found":  {Status: http.StatusNotFound, Message: "There is no such proposal that could be closed."},
	"voting_not_open":          {Status: http.StatusBadRequest, Message: "Nobody can vote on this proposal now."},
	"not_eligible":             {Status: http.StatusForbidden, Message: "Only accounts may vote that had a verified address when the vote was opened."},
	"invalid_choice":           {Status: http.StatusBadRequest, Message: "This is no option of the proposal."},
	"invalid_ballot":           {Status: http.StatusUnprocessableEntity, Message: "This is no ballot for this way to vote."},
	"rationale_too_long":       {Status: http.StatusBadRequest, Message: "The reason is longer than 1,000 characters."},
	"ledger_not_founded":       {Status: http.StatusServiceUnavailable, Code: "unavailable", Message: "The ledger is not founded yet."},
	"already_voted":            {Status: http.StatusConflict, Message: "You have voted on this proposal."},
}

// user is the id of whoever asks.
func user(c *api.Call) store.ID { return store.ID(c.Actor().ID) }

type proposalID struct {
	ID store.ID `path:"id" validate:"id"`
}

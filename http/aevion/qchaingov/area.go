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
		Routes:     api.IgnoringUnknown(slices.Concat(a.proposalRoutes(), a.voteRoutes(), a.decisionRoutes(), a.statsRoutes())),
	}
}

var codes = api.Codes{
	api.CodeForbidden:          {Status: http.StatusForbidden, Code: "admin_only", Message: "Only a QChainGov administrator can do this."},
	"second_person_required":   {Status: http.StatusForbidden, Message: "You cannot decide on your own proposal. Ask another administrator."},
	"invalid_category":         {Status: http.StatusBadRequest, Message: "The category is not one of the proposal categories."},
	"invalid_voteMode":         {Status: http.StatusBadRequest, Message: "voteMode must be yes-no-abstain, ranked-choice or weighted."},
	"invalid_options":          {Status: http.StatusBadRequest, Message: "Send 2 to 10 different options of at most 80 characters each. With voteMode yes-no-abstain, send no options."},
	"proposal_not_found":       {Status: http.StatusNotFound, Message: "There is no such proposal."},
	"draft_proposal_not_found": {Status: http.StatusNotFound, Message: "No draft proposal has this id."},
	"open_proposal_not_found":  {Status: http.StatusNotFound, Message: "The proposal does not exist or can no longer be closed."},
	"voting_not_open":          {Status: http.StatusBadRequest, Message: "Voting on this proposal has not started or has already ended."},
	"not_eligible":             {Status: http.StatusForbidden, Message: "You cannot vote on this proposal, because your account had no verified e-mail address when voting opened."},
	"invalid_choice":           {Status: http.StatusBadRequest, Message: "The choice is not one of the proposal's options."},
	"invalid_ballot":           {Status: http.StatusUnprocessableEntity, Message: "The ballot does not fit the proposal's voteMode. Send choice for yes-no-abstain, ranking for ranked-choice, or allocations for weighted."},
	"rationale_too_long":       {Status: http.StatusBadRequest, Message: "The reason is longer than 1,000 characters."},
	"ledger_not_founded":       {Status: http.StatusServiceUnavailable, Code: "unavailable", Message: "The ledger is not initialized yet. Try again later."},
	"already_voted":            {Status: http.StatusConflict, Message: "You have already voted on this proposal."},
}

// user is the id of whoever asks.
func user(c *api.Call) store.ID { return store.ID(c.Actor().ID) }

type proposalID struct {
	ID store.ID `path:"id" validate:"id"`
}

package qchaingov

import (
	"encoding/json/jsontext"
	"strconv"

	"coffer/fsm/product/aevion/governance"
	"coffer/http/api"
	"coffer/store"
)

// rules are all that somebody needs to come from the ballots to the outcome.
const rules = "The quorum is met when there is a ballot and ballots × 100 ≥ quorum × eligibleVoters; abstentions count. " +
	"A vote of yes-no-abstain passes when yes > no and yes has threshold percent of both. " +
	"A weighted one passes when one option has most and threshold percent of all shares. " +
	"In each round of a ranked choice a ballot counts for its best option that is left, and an option wins with more than half " +
	"and threshold percent of those that count. Else, while more than two are left, that with the fewest votes goes out: of several " +
	"the one with fewer in the latest round in which they differ, and if they never do, the last in options. " +
	"Equal tops at the end are a tie, which does not pass."

func (a *Area) decisionRoutes() []api.Route {
	return []api.Route{
		api.Post("/proposals/{id}/close", a.close, api.Spec{
			Summary:     "End a vote and decide, or withdraw a draft",
			Description: "An administrator may. A draft may also be withdrawn by its author: then its text is no longer shown. " + rules,
			Auth:        api.Bearer, Rejections: governance.CloseVote.Rejects, NotFound: governance.ErrNoOpen,
		}),
	}
}

type optionView struct {
	Choice string         `json:"choice"`
	Votes  int64          `json:"votes" doc:"Ballots that choose it; of a ranked choice, those that name it first"`
	Weight jsontext.Value `json:"weight" validate:"numeric" doc:"Sum of its shares; the votes, unless the vote is weighted"`
}

func tallyOf(options []string, poll *governance.Poll) []optionView {
	views, weights := []optionView{}, poll.Counted()
	for i, option := range options {
		views = append(views, optionView{option, poll.Votes[i], jsontext.Value(weights[i])})
	}
	return views
}

type roundView struct {
	Tally      jsontext.Value `json:"tally" validate:"object" values:"number"`
	Eliminated *string        `json:"eliminated" doc:"Option that goes out after this round"`
}

type decisionView struct {
	OK             bool               `json:"ok"`
	Proposal       wholeProposal      `json:"proposal"`
	Status         governance.Status  `json:"status" validate:"oneof=executed rejected"`
	Outcome        governance.Outcome `json:"outcome" validate:"oneof=passed rejected tie no_quorum withdrawn"`
	Tally          []optionView       `json:"tally"`
	Rounds         []roundView        `json:"rounds,omitzero" doc:"Of a ranked choice"`
	QuorumMet      bool               `json:"quorumMet"`
	Passed         bool               `json:"passed"`
	Achieved       jsontext.Value     `json:"achieved" validate:"numeric" doc:"Percent of the best option, or of yes, cut to two decimals"`
	WinningChoice  *string            `json:"winningChoice"`
	TotalVotes     int64              `json:"totalVotes"`
	EligibleVoters int64              `json:"eligibleVoters"`
	LedgerEntryID  *string            `json:"ledgerEntryId"`
	AuthorDelta    int64              `json:"authorDelta" doc:"Reputation that the author gets"`
}

// decisionOf shows what became of a proposal that is closed.
func decisionOf(p *governance.Proposal, poll *governance.Poll, shown wholeProposal) decisionView {
	out := decisionView{
		OK: true, Proposal: shown, Status: p.Status, Outcome: p.Outcome, Passed: p.Outcome == governance.Passed, Tally: tallyOf(shown.Options, poll),
		Achieved: jsontext.Value("0.00"), TotalVotes: poll.Ballots, EligibleVoters: p.Electorate.Size,
	}
	r := p.Result
	if r == nil { // withdrawn
		return out
	}
	out.QuorumMet, out.Achieved, out.LedgerEntryID, out.AuthorDelta = r.QuorumMet, jsontext.Value(governance.Decimal(r.Achieved, 2)), &r.Entry, r.Points
	if r.Winner > 0 {
		out.WinningChoice = &p.Options[r.Winner-1]
	}
	for _, round := range r.Rounds {
		view := roundView{Tally: object(p.Options, numbers(round.Votes))}
		if round.Out > 0 {
			view.Eliminated = &p.Options[round.Out-1]
		}
		out.Rounds = append(out.Rounds, view)
	}
	return out
}

func numbers(votes []int64) (texts []string) {
	for _, n := range votes {
		texts = append(texts, strconv.FormatInt(n, 10))
	}
	return texts
}

// close answers once the proposal is decided, though the leader may count for a while.
func (a *Area) close(c *api.Call, in proposalID) (decisionView, error) {
	var before wholeProposal
	err := c.Read(func(v *store.View) error {
		p, _ := governance.Get(v, c.Actor().Tenant, in.ID)
		before = a.read(v, &p)
		return nil
	})
	if err != nil {
		return decisionView{}, err
	}
	done, err := governance.CloseVote.Submit(c, a.Proposer, governance.End{ID: in.ID})
	if err == nil && done.Proposal.Status == governance.Open {
		done.Proposal, err = a.decided(c, in.ID)
	}
	if err != nil {
		return decisionView{}, err
	}
	shown := wholeProposal{proposalView: viewOf(&done.Proposal, func(string) string { return "" })}
	if done.Proposal.Outcome != governance.Withdrawn {
		shown.Title, shown.Summary, shown.Body = before.Title, before.Summary, before.Body
	}
	return decisionOf(&done.Proposal, &done.Poll, shown), nil
}

// decided waits until this node knows the decision on a vote that is over.
func (a *Area) decided(c *api.Call, id store.ID) (governance.Proposal, error) {
	signal, cancel := a.Watch()
	defer cancel()
	for {
		v := a.Latest()
		p, _ := governance.Get(v, c.Actor().Tenant, id)
		v.Close()
		if p.Result != nil {
			return p, nil
		}
		select {
		case <-signal:
		case <-c.Done():
			return p, c.Err() // the outcome is unknown: the same key asks again
		}
	}
}

type proposalResponse struct {
	Proposal       wholeProposal  `json:"proposal"`
	Tally          []optionView   `json:"tally"`
	TallyNow       jsontext.Value `json:"tallyNow" validate:"object" values:"number"`
	QuorumMet      bool           `json:"quorumMet"`
	Passing        bool           `json:"passing"`
	EligibleVoters int64          `json:"eligibleVoters"`
	Result         *decisionView  `json:"result" doc:"What closing has answered"`
}

func (a *Area) proposal(c *api.Call, in proposalID) (out proposalResponse, err error) {
	err = c.Read(func(v *store.View) error {
		p, ok := governance.Get(v, c.Actor().Tenant, in.ID)
		if !ok {
			return governance.ErrNoProposal
		}
		poll := governance.PollOf(v, &p)
		out = proposalResponse{Proposal: a.read(v, &p), QuorumMet: p.QuorumMet(&poll), EligibleVoters: p.Electorate.Size}
		out.Tally, out.TallyNow = tallyOf(out.Proposal.Options, &poll), object(out.Proposal.Options, poll.Counted())
		if p.Outcome == "" {
			out.Passing = p.Passing(&poll)
			return nil
		}
		result := decisionOf(&p, &poll, out.Proposal)
		out.Result, out.Passing = &result, result.Passed
		return nil
	})
	return out, err
}

package qchaingov

import (
	"encoding/json/jsontext"
	"errors"
	"net/http"
	"strconv"
	"strings"

	"coffer/fsm"
	"coffer/fsm/product/aevion/governance"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/store"
)

func (a *Area) voteRoutes() []api.Route {
	return []api.Route{
		api.Post("/proposals/{id}/votes", a.vote, api.Spec{
			Summary: "Vote, once", Description: "For accounts that had a verified address when the vote was opened.",
			Auth: api.Bearer, Status: http.StatusCreated, Rejections: governance.CastVote.Rejects, NotFound: governance.ErrNoProposal,
		}),
		api.Get("/proposals/{id}/votes", a.votes, api.Spec{
			Summary:     "Ballots, newest first",
			Description: "Until the proposal is decided they say neither what was voted nor by whom: with the current tally, one would tell the other.",
			Auth:        api.Public, NotFound: governance.ErrNoProposal, Codes: []string{api.CodeInvalidCursor},
		}),
	}
}

type voteRequest struct {
	proposalID
	Choice      string   `json:"choice,omitempty" doc:"One option, in every mode"`
	Ranking     []string `json:"ranking,omitempty" validate:"max=10" code:"max=invalid_ballot" doc:"Options of a ranked choice, best first, each once"`
	Allocations api.JSON `json:"allocations,omitzero" validate:"object" doc:"Shares of a weighted vote by option: above 0, at most 4 decimals, in all at most 1"`
	Reason      string   `json:"reason,omitempty" validate:"max=1000" code:"max=rationale_too_long" doc:"Everybody can read it once the proposal is decided"`
}

type voteResponse struct {
	VoteID    store.ID       `json:"voteId"`
	TallyNow  jsontext.Value `json:"tallyNow" validate:"object" values:"number" doc:"Votes by option; first choices of a ranked one, sums of shares of a weighted one"`
	QuorumMet bool           `json:"quorumMet"`
	Passing   bool           `json:"passing"`
}

func (a *Area) vote(c *api.Call, in voteRequest) (voteResponse, error) {
	shares, err := sharesOf(in.Allocations)
	if err != nil {
		return voteResponse{}, err
	}
	key, err := a.Personal.Of(c, user(c))
	if err != nil {
		return voteResponse{}, err
	}
	done, err := governance.CastVote.Submit(c, a.Proposer, governance.Vote{
		Proposal: in.ID, Choice: in.Choice, Ranking: in.Ranking, Shares: shares, Reason: key.Seal(in.Reason),
	})
	if err != nil {
		return voteResponse{}, withOptions(err)
	}
	return voteResponse{
		VoteID: done.Ballot, TallyNow: object(done.Options, done.Poll.Counted()), QuorumMet: done.QuorumMet, Passing: done.Passing,
	}, nil
}

// withOptions makes one list of the options that a rejection allows.
func withOptions(err error) error {
	rejection, _ := fsm.AsRejection(err)
	if !errors.Is(err, governance.ErrInvalidChoice) {
		return err
	}
	var allowed []string
	for _, option := range rejection.Details {
		allowed = append(allowed, option.Text)
	}
	return &api.Problem{Kind: rejection.Kind, Code: rejection.Code, Fields: []api.Field{{Name: "allowed", Value: allowed}}}
}

// sharesOf reads an object of options and their shares.
func sharesOf(allocations api.JSON) (shares []governance.Share, err error) {
	if len(allocations) == 0 {
		return nil, nil
	}
	d := jsontext.NewDecoder(strings.NewReader(string(allocations)))
	for {
		token, err := d.ReadToken()
		if err != nil || token.Kind() == '}' {
			return shares, err
		}
		if token.Kind() == '{' {
			continue
		}
		option := token.String()
		value, err := d.ReadValue()
		if err != nil {
			return nil, err
		}
		part, ok := partOf(string(value))
		if !ok {
			return nil, governance.ErrInvalidBallot
		}
		shares = append(shares, governance.Share{Option: option, Part: part})
	}
}

// partOf reads a number from 0 to 1 with at most 4 decimals, in parts of
// governance.Whole.
func partOf(number string) (int64, bool) {
	whole, decimals, _ := strings.Cut(number, ".")
	decimals = strings.TrimRight(decimals, "0")
	if len(whole) != 1 || len(decimals) > 4 {
		return 0, false
	}
	part, err := strconv.ParseUint(whole+decimals+strings.Repeat("0", 4-len(decimals)), 10, 32)
	return int64(part), err == nil
}

// object writes a member for each name, with a number.
func object(names, numbers []string) jsontext.Value {
	text := []byte{'{'}
	for i, name := range names {
		if i > 0 {
			text = append(text, ',')
		}
		text, _ = jsontext.AppendQuote(text, name) // options are valid UTF-8
		text = append(append(text, ':'), numbers[i]...)
	}
	return append(text, '}')
}

type ballotView struct {
	VoteID      store.ID        `json:"voteId"`
	VoterUserID *store.ID       `json:"voterUserId"`
	Choice      *string         `json:"choice" doc:"Of a ranked choice the first one"`
	Ranking     []string        `json:"ranking"`
	Allocations *jsontext.Value `json:"allocations" validate:"object" nullable:"true"`
	Reason      *string         `json:"reason"`
	CreatedAt   api.Time        `json:"createdAt"`
}

type votesRequest struct {
	proposalID
	wire.Page
}

type votesResponse struct {
	Votes         []ballotView `json:"votes"`
	Total         int64        `json:"total"`
	BallotsHidden bool         `json:"ballotsHidden"`
	Next          api.Cursor   `json:"nextCursor,omitzero"`
}

func (a *Area) votes(c *api.Call, in votesRequest) (votesResponse, error) {
	out := votesResponse{Votes: []ballotView{}}
	err := c.Read(func(v *store.View) error {
		p, ok := governance.Get(v, c.Actor().Tenant, in.ID)
		if !ok {
			return governance.ErrNoProposal
		}
		page, next := store.Collect(governance.Ballots(v, &p, in.After()), in.Limit)
		people := a.Personal.In(v)
		out.BallotsHidden, out.Total, out.Next = p.Outcome == "", governance.PollOf(v, &p).Ballots, api.Cursor(next)
		for i := range page {
			view := ballotView{VoteID: page[i].ID, CreatedAt: api.Time(page[i].At)}
			if !out.BallotsHidden {
				view.reveal(&p, &page[i], people.Text(page[i].Reason))
			}
			out.Votes = append(out.Votes, view)
		}
		return nil
	})
	return out, err
}

// reveal shows who has voted what.
func (b *ballotView) reveal(p *governance.Proposal, of *governance.Ballot, reason string) {
	b.VoterUserID = &of.Voter
	if reason != "" {
		b.Reason = &reason
	}
	if p.Mode == governance.Weighted {
		var options, shares []string
		for i, part := range of.Shares {
			if part > 0 {
				options, shares = append(options, p.Options[i]), append(shares, governance.Decimal(part, 4))
			}
		}
		allocations := object(options, shares)
		b.Allocations = &allocations
		return
	}
	b.Choice = &p.Options[of.Ranking[0]]
	if p.Mode == governance.Ranked {
		for _, option := range of.Ranking {
			b.Ranking = append(b.Ranking, p.Options[option])
		}
	}
}

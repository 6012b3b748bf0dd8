package qchaingov

import (
	"cmp"
	"net/http"
	"slices"
	"strings"
	"unicode/utf8"

	"coffer/fsm/product/aevion/governance"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/store"
)

func (a *Area) proposalRoutes() []api.Route {
	return []api.Route{
		api.Post("/proposals", a.propose, api.Spec{
			Summary:     "Suggest something to vote on",
			Description: "Everybody can read it. Once an administrator opens the vote, it stays for good.",
			Auth:        api.Bearer, Status: http.StatusCreated, Rejections: governance.Propose.Rejects,
		}),
		api.Get("/proposals", a.proposals, api.Spec{Summary: "Proposals, newest first", Auth: api.Public, Codes: []string{api.CodeInvalidCursor}}),
		api.Get("/proposals/{id}", a.proposal, api.Spec{
			Summary:     "A proposal with its current tally",
			Description: "Of a ranked choice, tally and passing know the first choices only, until the run-off at the end.",
			Auth:        api.Public, NotFound: governance.ErrNoProposal,
		}),
		api.Post("/proposals/{id}/open", a.open, api.Spec{
			Summary: "Let everybody vote on a draft", Auth: api.Bearer, Roles: administrators,
			Rejections: governance.OpenVote.Rejects, NotFound: governance.ErrNoDraft,
		}),
	}
}

type proposeRequest struct {
	Title     string          `json:"title" mod:"trim" validate:"required,min=5,max=200"`
	Summary   string          `json:"summary" mod:"trim" validate:"required,min=10,max=500"`
	Body      string          `json:"body" mod:"trim" validate:"required,min=20,max=20000"`
	Category  string          `json:"category,omitempty" validate:"omitempty,oneof=protocol treasury module partnership tokenomics social operations emergency" code:"oneof=invalid_category"`
	VoteMode  governance.Mode `json:"voteMode,omitempty" validate:"omitempty,oneof=yes-no-abstain ranked-choice weighted" code:"oneof=invalid_voteMode"`
	Options   []string        `json:"options,omitempty" validate:"max=10" code:"max=invalid_options" doc:"2 to 10 different texts of at most 80 characters; yes-no-abstain takes none, or its own three. The chain will hold them for good"`
	Quorum    api.Integer     `json:"quorum,omitzero" validate:"min=1,max=100" doc:"Percent of those who may vote; 10 without it"`
	Threshold api.Integer     `json:"threshold,omitzero" validate:"min=1,max=100" doc:"Percent that the winner needs; 50 without it"`
	// AEVION's public clients have these names for the two rules.
	QuorumPercent api.Integer `json:"quorumPercent,omitzero" validate:"min=1,max=100" doc:"Another name of quorum"`
	PassThreshold api.Integer `json:"passThreshold,omitzero" validate:"min=1,max=100" doc:"Another name of threshold"`
	endRequest
}

// endRequest says when a vote ends.
type endRequest struct {
	VotesCloseAt api.Time `json:"votesCloseAt,omitzero" null:"strict"`
}

// future refuses an end that has passed.
func (r *endRequest) future(c *api.Call) error {
	if !r.VotesCloseAt.IsZero() && r.VotesCloseAt <= wire.Now(c) {
		return api.Invalid("votesCloseAt", "must be in the future")
	}
	return nil
}

// categories stand in the order in which documents name them.
var categories = []string{"protocol", "treasury", "module", "partnership", "tokenomics", "social", "operations", "emergency"}

// Check fills in what was left out, and wants options where a vote has none of its own.
// Spaces around them would make two of what looks like one.
func (r *proposeRequest) Check() *api.Violation {
	if r.Category == "" {
		r.Category = categories[0]
	}
	if r.VoteMode == "" {
		r.VoteMode = governance.YesNo
	}
	few, most := 2, 10
	if r.VoteMode == governance.YesNo {
		few, most = 0, 0
		if slices.Equal(slices.Sorted(slices.Values(r.Options)), []string{"abstain", "no", "yes"}) {
			r.Options = nil
		}
	}
	ok := len(r.Options) >= few && len(r.Options) <= most
	for i, option := range r.Options {
		option = strings.TrimSpace(option)
		r.Options[i] = option
		ok = ok && option != "" && utf8.RuneCountInString(option) <= 80 && !slices.Contains(r.Options[:i], option)
	}
	if !ok {
		return &api.Violation{Field: "options", Reason: "must be 2 to 10 different strings, or left out for yes-no-abstain", Code: "invalid_options"}
	}
	return cmp.Or(takeOtherName(&r.Quorum, r.QuorumPercent, "quorum", "quorumPercent"),
		takeOtherName(&r.Threshold, r.PassThreshold, "threshold", "passThreshold"))
}

// takeOtherName fills in a rule that was sent under its other name, and refuses two values for one rule.
func takeOtherName(rule *api.Integer, other api.Integer, name, otherName string) *api.Violation {
	switch {
	case !rule.Set:
		*rule = other
	case other.Set && other.Value != rule.Value:
		return &api.Violation{Field: otherName, Reason: "must be the same as " + name}
	}
	return nil
}

type proposalView struct {
	ID           store.ID            `json:"id"`
	AuthorUserID store.ID            `json:"authorUserId"`
	Title        string              `json:"title"`
	Summary      string              `json:"summary"`
	Category     string              `json:"category"`
	VoteMode     governance.Mode     `json:"voteMode"`
	Options      []string            `json:"options"`
	Quorum       int64               `json:"quorum"`
	Threshold    int64               `json:"threshold"`
	Status       governance.Status   `json:"status" validate:"oneof=draft open executed rejected"`
	Outcome      *governance.Outcome `json:"outcome" validate:"omitempty,oneof=passed rejected tie no_quorum withdrawn"`
	VotesOpenAt  api.Time            `json:"votesOpenAt" nullable:"true"`
	VotesCloseAt api.Time            `json:"votesCloseAt" nullable:"true"`
	ClosedAt     api.Time            `json:"closedAt" nullable:"true"`
	CreatedAt    api.Time            `json:"createdAt"`
}

type wholeProposal struct {
	proposalView
	Body string `json:"body"`
}

// viewOf shows a proposal, whose texts are read by text.
func viewOf(p *governance.Proposal, text func(string) string) proposalView {
	view := proposalView{
		ID: p.ID, AuthorUserID: p.Author, Title: text(p.Title), Summary: text(p.Summary), Category: p.Category, VoteMode: p.Mode,
		Options: optionsOf(p, text), Quorum: p.Quorum, Threshold: p.Threshold, Status: p.Status,
		VotesOpenAt: api.Time(p.Electorate.At), VotesCloseAt: api.Time(p.EndsAt), ClosedAt: api.Time(p.ClosedAt), CreatedAt: api.Time(p.CreatedAt),
	}
	if p.Outcome != "" {
		view.Outcome = &p.Outcome
	}
	return view
}

// optionsOf are the options of a proposal. Those of a draft are encrypted.
func optionsOf(p *governance.Proposal, text func(string) string) []string {
	options := append([]string{}, p.Options...)
	if p.Status == governance.Draft && p.Mode != governance.YesNo {
		for i := range options {
			options[i] = text(options[i])
		}
	}
	return options
}

type proposeResponse struct {
	ID       store.ID          `json:"id"`
	Status   governance.Status `json:"status" validate:"oneof=draft"`
	Options  []string          `json:"options"`
	Proposal wholeProposal     `json:"proposal"`
}

func (a *Area) propose(c *api.Call, in proposeRequest) (proposeResponse, error) {
	if err := in.future(c); err != nil {
		return proposeResponse{}, err
	}
	key, err := a.Personal.Of(c, user(c))
	if err != nil {
		return proposeResponse{}, err
	}
	says := governance.Wording{Title: key.Seal(in.Title), Summary: key.Seal(in.Summary), Body: key.Seal(in.Body)}
	for _, option := range in.Options {
		says.Options = append(says.Options, key.Seal(option))
	}
	s := governance.Suggest{
		Wording: says, Category: in.Category, Mode: in.VoteMode, Quorum: 10, Threshold: 50, EndsAt: in.VotesCloseAt.Store(), Booking: booking,
	}
	if in.Quorum.Set {
		s.Quorum = in.Quorum.Value
	}
	if in.Threshold.Set {
		s.Threshold = in.Threshold.Value
	}
	p, err := governance.Propose.Submit(c, a.Proposer, s)
	if err != nil {
		return proposeResponse{}, err
	}
	view := wholeProposal{viewOf(&p, key.Text), in.Body}
	return proposeResponse{ID: p.ID, Status: p.Status, Options: view.Options, Proposal: view}, nil
}

type proposalsRequest struct {
	wire.Page
	Status       governance.Status `query:"status" validate:"omitempty,oneof=draft open executed rejected active closed" doc:"active means open, closed means executed or rejected"`
	Category     string            `query:"category" validate:"omitempty,oneof=protocol treasury module partnership tokenomics social operations emergency"`
	AuthorUserID store.ID          `query:"authorUserId" validate:"omitempty,id"`
}

type proposalsResponse struct {
	Proposals []proposalView `json:"proposals"`
	Total     int64          `json:"total"`
	Next      api.Cursor     `json:"nextCursor,omitzero"`
}

func (a *Area) proposals(c *api.Call, in proposalsRequest) (proposalsResponse, error) {
	out := proposalsResponse{Proposals: []proposalView{}}
	f := governance.Filter{Status: in.Status, Category: in.Category, Author: in.AuthorUserID}
	if f.Status == "active" {
		f.Status = governance.Open
	}
	err := c.Read(func(v *store.View) error {
		page, next := store.Collect(governance.List(v, c.Actor().Tenant, f, in.After()), in.Limit)
		people := a.Personal.In(v)
		for i := range page {
			out.Proposals = append(out.Proposals, viewOf(&page[i], people.Text))
		}
		out.Total, out.Next = governance.Count(v, c.Actor().Tenant, f), api.Cursor(next)
		return nil
	})
	return out, err
}

// read shows all that a proposal says.
func (a *Area) read(v *store.View, p *governance.Proposal) wholeProposal {
	people := a.Personal.In(v)
	return wholeProposal{viewOf(p, people.Text), people.Text(governance.BodyOf(v, p))}
}

type openRequest struct {
	proposalID
	endRequest
}

type openResponse struct {
	OK       bool          `json:"ok"`
	Proposal wholeProposal `json:"proposal"`
}

// open publishes a draft: from then on its texts are not its author's alone.
func (a *Area) open(c *api.Call, in openRequest) (openResponse, error) {
	if err := in.future(c); err != nil {
		return openResponse{}, err
	}
	var draft wholeProposal
	err := c.Read(func(v *store.View) error {
		p, _ := governance.Get(v, c.Actor().Tenant, in.ID)
		draft = a.read(v, &p)
		return nil
	})
	if err != nil {
		return openResponse{}, err
	}
	key, err := a.Personal.Of(c, "")
	if err != nil {
		return openResponse{}, err
	}
	p, err := governance.OpenVote.Submit(c, a.Proposer, governance.Opening{ID: in.ID, EndsAt: in.VotesCloseAt.Store(), Wording: governance.Wording{
		Title: key.Seal(draft.Title), Summary: key.Seal(draft.Summary), Body: key.Seal(draft.Body), Options: draft.Options,
	}})
	return openResponse{OK: true, Proposal: wholeProposal{viewOf(&p, key.Text), draft.Body}}, err
}

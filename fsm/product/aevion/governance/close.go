package governance

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/identity/reputation"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/store"
)

// End is the input of CloseVote.
type End struct {
	ID store.ID `cbor:"1,keyasint"`
}

// Closed is a proposal with what its ballots add up to. It has no result while the leader
// counts.
type Closed struct {
	Proposal Proposal `cbor:"1,keyasint"`
	Poll     Poll     `cbor:"2,keyasint"`
}

// CloseVote ends a vote before its time, or withdraws a draft. A vote with few ballots is
// decided at once. Those of others are counted by the leader, who then submits DecideVote:
// no command looks at more than a few thousand rows.
var CloseVote = fsm.Command[End, Closed]{
	Name:    "governance.close/1",
	Rejects: fsm.Rejections{identity.ErrForbidden, identity.ErrWeakSession, identity.ErrSecondPerson, ErrNoOpen, ledger.ErrUnfounded},
	Words:   fsm.Words{Title: "End of a vote", Act: "close the vote on proposal {vote:ID}", Group: "content"},
}

// countedAtOnce is how many ballots a command counts itself, in a tenth of a millisecond.
const countedAtOnce = 100

func closeVote(ctx *fsm.Context, c End) (Closed, error) {
	p, known := Get(ctx, ctx.Actor.Tenant, c.ID)
	if known && p.Status == Draft && ctx.Actor.Kind == fsm.User && store.ID(ctx.Actor.ID) == p.Author {
		return p.withdraw(ctx), nil
	}
	if err := identity.Permit(ctx, ctx.Actor, identity.QChainGovAdmin); err != nil {
		return Closed{}, err
	}
	if !known || p.Outcome != "" || p.EndedBy != "" {
		return Closed{}, ErrNoOpen
	}
	if err := kyc.Unconcerned(ctx, p.Author); err != nil {
		return Closed{}, err
	}
	if p.Status == Draft {
		return p.withdraw(ctx), nil
	}
	p.EndsAt, p.EndedBy = min(p.EndsAt, ctx.Now), store.ID(ctx.Actor.ID)
	// A dry run counts all: it keeps nobody waiting.
	if poll := PollOf(ctx, &p); poll.Ballots > countedAtOnce && !ctx.DryRun {
		p.save(ctx)
		return Closed{p, poll}, nil
	}
	t := TallyOf(ctx, &p)
	err := p.decide(ctx, &t)
	return Closed{p, t.Poll}, err
}

// withdraw ends a draft, whose texts nobody needs any more.
func (p *Proposal) withdraw(ctx *fsm.Context) Closed {
	p.Title, p.Summary, p.Options = "", "", nil
	p.Status, p.Outcome, p.ClosedAt = Rejected, Withdrawn, ctx.Now
	bodies.Delete(ctx, p.ID)
	p.save(ctx)
	return Closed{Proposal: *p}
}

// Rejections of DecideVote.
var (
	ErrNotOver    = fsm.Reject(fsm.Conflict, "vote_is_not_over")
	ErrMiscounted = fsm.Reject(fsm.Conflict, "ballots_miscounted") // or some came later
)

// Decision is the input of DecideVote: what the leader has counted.
type Decision struct {
	ID    store.ID `cbor:"1,keyasint"`
	Tally Tally    `cbor:"2,keyasint"`
}

// DecideVote closes a vote that is over. The tally must say what the running sums say.
var DecideVote = fsm.Command[Decision, fsm.Nothing]{
	Name: "governance.decide/1", Rejects: fsm.Rejections{fsm.ErrNotPermitted, ErrNoOpen, ErrNotOver, ErrMiscounted, ledger.ErrUnfounded},
	Words: fsm.Words{Title: "Result of a vote"},
}

func decideVote(ctx *fsm.Context, c Decision) (fsm.Nothing, error) {
	if ctx.Actor.Kind != fsm.Node {
		return fsm.Nothing{}, fsm.ErrNotPermitted
	}
	p, _ := proposals.Get(ctx, c.ID)
	switch p.StatusAt(ctx.Now) {
	case Closing:
		return fsm.Nothing{}, p.decide(ctx, &c.Tally)
	case Open:
		return fsm.Nothing{}, ErrNotOver
	}
	return fsm.Nothing{}, ErrNoOpen
}

// decide closes a vote by its tally: on the chain, in the author's score and for everybody
// outside.
func (p *Proposal) decide(ctx *fsm.Context, t *Tally) error {
	running := PollOf(ctx, p)
	if !t.proves(p, &running) {
		return ErrMiscounted
	}
	r, outcome := p.judge(t)
	p.Status, p.Outcome, p.ClosedAt, p.Result = Rejected, outcome, ctx.Now, &r
	what := "rejected"
	if outcome == Passed {
		p.Status, what = Executed, "passed"
	}
	posted, err := ledger.Post(ctx, p.entry(t))
	if err != nil {
		return err
	}
	r.Entry = posted.Entry()
	p.reward(ctx)
	p.save(ctx)
	countDecision(ctx, p, t.Poll)
	p.tell(ctx, what, outbox.Event{First: posted.Height, Count: 1})
	return nil
}

// reward gives the author the points that the vote has earned, if there are any and the
// author is still here.
func (p *Proposal) reward(ctx *fsm.Context) {
	points := int64(0)
	switch {
	case p.Outcome == Passed:
		points = p.Booking.Passed
	case p.Result.QuorumMet:
		points = p.Booking.Rejected
	}
	if _, here := identity.Active(ctx, p.Tenant, p.Author); !here || points == 0 {
		return
	}
	p.Result.Points = points
	reputation.Add(ctx, reputation.Event{
		Tenant: p.Tenant, User: p.Author, Kind: p.Booking.Author, Source: p.Booking.Module, Weight: points,
		Facts: []fsm.Detail{fsm.Text("proposalId", string(p.ID))},
	})
}

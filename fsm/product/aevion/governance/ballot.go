package governance

import (
	"iter"
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/identity/reputation"
	"coffer/store"
)

// Whole is the vote that everybody has in a weighted one, in parts of it.
const Whole = 10_000

// Ballot is what somebody has voted. It never changes.
type Ballot struct {
	Proposal store.ID   `cbor:"1,keyasint"`
	Number   int64      `cbor:"2,keyasint"` // on its proposal, from 1
	ID       store.ID   `cbor:"3,keyasint"`
	Voter    store.ID   `cbor:"4,keyasint"`
	Ranking  []byte     `cbor:"5,keyasint,omitempty"` // options by their place in the proposal, best first
	Shares   []int64    `cbor:"6,keyasint,omitempty"` // of a weighted vote: for each option its part of Whole
	Reason   string     `cbor:"7,keyasint,omitempty"` // encrypted
	At       store.Time `cbor:"8,keyasint"`
}

// voter is somebody who has ever voted.
type voter struct {
	User store.ID `cbor:"1,keyasint"`
}

var (
	// The newest stand first, and next to each other to be counted.
	ballots = store.NewTable("governance.ballots", func(b *Ballot) store.Pair[store.ID, store.Newest] {
		return store.PairOf(b.Proposal, store.Newest(b.Number))
	})
	byVoter = store.AddUnique(ballots, "voter", func(b *Ballot) (store.Pair[store.ID, store.ID], bool) {
		return store.PairOf(b.Proposal, b.Voter), true
	})
	voters = store.NewTable("governance.voters", func(v *voter) store.ID { return v.User })
)

// Ballots visits the ballots on a proposal, newest first.
func Ballots(r store.Reader, p *Proposal, after store.Cursor) iter.Seq2[store.Cursor, Ballot] {
	return ballots.Scan(r, p.ID, after)
}

// Vote is the input of CastVote. It names options in words: exactly one of Choice,
// Ranking and Shares is given.
type Vote struct {
	Proposal store.ID `cbor:"1,keyasint"`
	Choice   string   `cbor:"2,keyasint,omitempty"`
	Ranking  []string `cbor:"3,keyasint,omitempty"`
	Shares   []Share  `cbor:"4,keyasint,omitempty"`
	Reason   string   `cbor:"5,keyasint,omitempty"` // encrypted
}

// Share is what an option gets of a weighted vote.
type Share struct {
	Option string `cbor:"1,keyasint"`
	Part   int64  `cbor:"2,keyasint"` // of Whole
}

// Voted is a ballot that counts, and how the vote stands with it.
type Voted struct {
	Ballot    store.ID `cbor:"1,keyasint"`
	Options   []string `cbor:"2,keyasint"`
	Poll      Poll     `cbor:"3,keyasint"`
	QuorumMet bool     `cbor:"4,keyasint"`
	Passing   bool     `cbor:"5,keyasint"`
}

// Rejections of CastVote.
var (
	ErrNotOpen       = fsm.Reject(fsm.Conflict, "voting_not_open")
	ErrNotEligible   = fsm.Reject(fsm.Forbidden, "not_eligible")
	ErrInvalidChoice = fsm.Reject(fsm.Invalid, "invalid_choice") // a detail "allowed" for each option
	ErrInvalidBallot = fsm.Reject(fsm.Invalid, "invalid_ballot")
	ErrVoted         = fsm.Reject(fsm.Conflict, "already_voted")
)

// CastVote puts the acting user's ballot in. Nobody has two, whatever happens at once.
var CastVote = fsm.Command[Vote, Voted]{
	Name:    "governance.vote/1",
	Rejects: fsm.Rejections{identity.ErrAuthRequired, ErrNoProposal, ErrNotOpen, ErrNotEligible, ErrInvalidChoice, ErrInvalidBallot, ErrVoted},
	Words:   fsm.Words{Title: "Vote"},
}

func castVote(ctx *fsm.Context, c Vote) (Voted, error) {
	u, ok := identity.Active(ctx, ctx.Actor.Tenant, store.ID(ctx.Actor.ID))
	if !ok || ctx.Actor.Kind != fsm.User {
		return Voted{}, identity.ErrAuthRequired
	}
	p, ok := Get(ctx, u.Tenant, c.Proposal)
	switch {
	case !ok:
		return Voted{}, ErrNoProposal
	case p.StatusAt(ctx.Now) != Open:
		return Voted{}, ErrNotOpen.With(fsm.Text("status", string(p.StatusAt(ctx.Now))))
	case !p.Electorate.Has(&u):
		return Voted{}, ErrNotEligible
	}
	b := Ballot{Proposal: p.ID, Voter: u.ID, Reason: c.Reason, At: ctx.Now}
	if err := b.mark(&p, &c); err != nil {
		return Voted{}, err
	}
	if _, voted := byVoter.Get(ctx, store.PairOf(p.ID, u.ID)); voted {
		return Voted{}, ErrVoted
	}
	poll := PollOf(ctx, &p)
	poll.add(&b)
	b.ID, b.Number = ctx.NewID("vote"), poll.Ballots
	putBallot(ctx, b)
	polls.Put(ctx, poll)
	countVote(ctx, u)
	reputation.Add(ctx, reputation.Event{
		Tenant: u.Tenant, User: u.ID, Kind: p.Booking.Voter, Source: p.Booking.Module, Weight: p.Booking.Vote,
		Facts: []fsm.Detail{fsm.Text("proposalId", string(p.ID))},
	})
	return Voted{Ballot: b.ID, Options: p.Options, Poll: poll, QuorumMet: p.QuorumMet(&poll), Passing: p.Passing(&poll)}, nil
}

// mark reads what a vote says in the words of its proposal. A choice alone is a ballot
// in every mode.
func (b *Ballot) mark(p *Proposal, c *Vote) error {
	given := 0
	for _, there := range [...]bool{c.Choice != "", len(c.Ranking) > 0, len(c.Shares) > 0} {
		if there {
			given++
		}
	}
	switch {
	case given > 1:
		return ErrInvalidBallot
	case p.Mode == Weighted && c.Choice != "":
		return b.divide(p, []Share{{c.Choice, Whole}})
	case p.Mode == Weighted && len(c.Shares) > 0:
		return b.divide(p, c.Shares)
	case p.Mode == Ranked && len(c.Ranking) > 0:
		return b.rank(p, c.Ranking)
	}
	return b.rank(p, []string{c.Choice})
}

// rank takes the options in order of preference, each once.
func (b *Ballot) rank(p *Proposal, options []string) error {
	for _, option := range options {
		place, err := p.place(option)
		if err != nil {
			return err
		}
		if slices.Contains(b.Ranking, byte(place)) {
			return ErrInvalidBallot
		}
		b.Ranking = append(b.Ranking, byte(place))
	}
	return nil
}

// divide takes shares above zero that are one vote together at most.
func (b *Ballot) divide(p *Proposal, shares []Share) error {
	b.Shares = make([]int64, len(p.Options))
	left := int64(Whole)
	for _, s := range shares {
		place, err := p.place(s.Option)
		if err != nil {
			return err
		}
		if s.Part < 1 || s.Part > left || b.Shares[place] != 0 {
			return ErrInvalidBallot
		}
		b.Shares[place], left = s.Part, left-s.Part
	}
	return nil
}

// place is where an option stands in a proposal.
func (p *Proposal) place(option string) (int, error) {
	if place := slices.Index(p.Options, option); place >= 0 {
		return place, nil
	}
	refused := ErrInvalidChoice
	for _, allowed := range p.Options {
		refused = refused.With(fsm.Text("allowed", allowed))
	}
	return 0, refused
}

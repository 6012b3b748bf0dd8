package governance

import (
	"fmt"
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Poll is what the ballots on a proposal add up to. Options stand as in the proposal.
type Poll struct {
	Proposal store.ID `cbor:"1,keyasint"`
	Ballots  int64    `cbor:"2,keyasint"`
	Votes    []int64  `cbor:"3,keyasint"`           // ballots that name an option first, or with a share
	Weights  []int64  `cbor:"4,keyasint,omitempty"` // of a weighted vote: sums of shares, in parts of Whole
}

var polls = store.NewTable("governance.polls", func(p *Poll) store.ID { return p.Proposal })

// PollOf returns the running sums of a proposal.
func PollOf(r store.Reader, p *Proposal) Poll {
	poll, known := polls.Get(r, p.ID)
	if !known {
		return newPoll(p)
	}
	// The row that was read is not to be changed.
	poll.Votes, poll.Weights = slices.Clone(poll.Votes), slices.Clone(poll.Weights)
	return poll
}

func newPoll(p *Proposal) Poll {
	poll := Poll{Proposal: p.ID, Votes: make([]int64, len(p.Options))}
	if p.Mode == Weighted {
		poll.Weights = make([]int64, len(p.Options))
	}
	return poll
}

// add counts a ballot.
func (p *Poll) add(b *Ballot) {
	p.Ballots++
	if len(b.Ranking) > 0 {
		p.Votes[b.Ranking[0]]++
		return
	}
	for option, part := range b.Shares {
		if part > 0 {
			p.Votes[option]++
			p.Weights[option] += part
		}
	}
}

// Stats are sums over all proposals of a tenant.
type Stats struct {
	Tenant  string `cbor:"1,keyasint"`
	Votes   int64  `cbor:"2,keyasint"`
	Voters  int64  `cbor:"3,keyasint"`           // who have ever voted
	Decided int64  `cbor:"4,keyasint,omitempty"` // votes that were closed
	Turnout int64  `cbor:"5,keyasint,omitempty"` // of them, sum of the shares that voted, in hundredths of a percent
}

var stats = store.NewTable("governance.stats", func(s *Stats) store.Text { return store.Text(s.Tenant) })

// StatsOf returns the sums over all proposals of a tenant.
func StatsOf(r store.Reader, tenant string) Stats {
	s, _ := stats.Get(r, store.Text(tenant))
	s.Tenant = tenant
	return s
}

// countVote adds a vote of a user to the sums.
func countVote(ctx *fsm.Context, u identity.User) {
	s := StatsOf(ctx, u.Tenant)
	s.Votes++
	if !voters.Has(ctx, u.ID) {
		voters.Put(ctx, voter{User: u.ID})
		s.Voters++
	}
	stats.Put(ctx, s)
}

// countDecision adds a vote that is over to the sums.
func countDecision(ctx *fsm.Context, p *Proposal, poll Poll) {
	s := StatsOf(ctx, p.Tenant)
	s.Decided, s.Turnout = s.Decided+1, s.Turnout+p.turnout(poll)
	stats.Put(ctx, s)
}

// turnout is the share of the electorate that has voted, in hundredths of a percent.
func (p *Proposal) turnout(poll Poll) int64 { return hundredths(poll.Ballots, p.Electorate.Size) }

func votesCounted(v *store.View) error {
	have := map[string]Stats{}
	for _, s := range stats.Scan(v, store.All{}, nil) {
		have[s.Tenant] = s
	}
	known := map[store.ID]bool{}
	for _, p := range proposals.Scan(v, store.All{}, nil) {
		s := have[p.Tenant]
		for _, b := range Ballots(v, &p, nil) {
			s.Votes--
			if !known[b.Voter] && voters.Has(v, b.Voter) {
				s.Voters--
			}
			known[b.Voter] = true
		}
		if p.Result != nil {
			s.Decided--
			s.Turnout -= p.turnout(PollOf(v, &p))
		}
		have[p.Tenant] = s
	}
	for _, s := range stats.Scan(v, store.All{}, nil) {
		if left := have[s.Tenant]; left != (Stats{Tenant: s.Tenant}) {
			return fmt.Errorf("too many are counted: %+v", left)
		}
	}
	return nil
}

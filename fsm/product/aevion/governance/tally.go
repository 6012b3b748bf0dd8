package governance

import (
	"fmt"
	"slices"

	"coffer/store"
)

// Tally is what the ballots on a proposal say, counted one by one.
type Tally struct {
	Poll   Poll    `cbor:"1,keyasint"`
	Rounds []Round `cbor:"2,keyasint,omitempty"` // of a run-off
}

// TallyOf counts all ballots on a proposal, bundle by bundle.
func TallyOf(r store.Reader, p *Proposal) Tally {
	t := Tally{Poll: newPoll(p)}
	var rankings []ranking
	count := func(b bundle) {
		for _, order := range b.Rankings {
			t.Poll.add(&Ballot{Ranking: []byte{order.best()}})
		}
		for shares := range slices.Chunk(b.Shares, len(p.Options)) {
			t.Poll.add(&Ballot{Shares: shares})
		}
		rankings = append(rankings, b.Rankings...)
	}
	for _, full := range bundles.Scan(r, p.ID, nil) {
		count(full)
	}
	count(bundleAfter(r, p.ID, t.Poll.Ballots))
	if p.Mode == Ranked {
		t.Rounds = p.runOff(rankings)
	}
	return t
}

// Recount is TallyOf before a decision. An error says that the running sums of the same
// view are not those of the ballots.
func Recount(r store.Reader, id store.ID) (Tally, error) {
	p, _ := proposals.Get(r, id)
	t, running := TallyOf(r, &p), PollOf(r, &p)
	if !t.proves(&p, &running) {
		return t, fmt.Errorf("ballots on %s add up to %+v, their running sums are %+v", id, t, running)
	}
	return t, nil
}

// ranking is the order of preference of one ballot: four bits for the place + 1 of each
// option, the best in the lowest ones.
type ranking int64

func pack(places []byte) (packed ranking) {
	for _, place := range slices.Backward(places) {
		packed = packed<<4 | ranking(place+1)
	}
	return packed
}

// best is the place of the option that stands first.
func (r ranking) best() byte { return byte(r&15) - 1 }

// runOff counts round by round. The rankings lose what is out.
func (p *Proposal) runOff(rankings []ranking) (rounds []Round) {
	var out [16]bool // by place + 1
	for {
		var votes [16]int64 // the first for ballots that name no other option
		for i, rest := range rankings {
			for out[rest&15] {
				rest >>= 4
			}
			rankings[i] = rest
			votes[rest&15]++
		}
		rounds = append(rounds, Round{Votes: slices.Clone(votes[1 : len(p.Options)+1])})
		loser, more := p.next(rounds)
		if !more {
			return rounds
		}
		rounds[len(rounds)-1].Out = int64(loser) + 1
		out[loser+1] = true
	}
}

// proves tells that a tally has the same ballots as the running sums, and that in each
// round the right option went out.
func (t *Tally) proves(p *Proposal, running *Poll) bool {
	if t.Poll.Ballots != running.Ballots || !slices.Equal(t.Poll.Votes, running.Votes) || !slices.Equal(t.Poll.Weights, running.Weights) {
		return false
	}
	if p.Mode != Ranked {
		return len(t.Rounds) == 0
	}
	if len(t.Rounds) == 0 || !slices.Equal(t.Rounds[0].Votes, running.Votes) {
		return false
	}
	for i, round := range t.Rounds {
		if len(round.Votes) != len(p.Options) {
			return false
		}
		loser, more := p.next(t.Rounds[:i+1])
		if more != (i+1 < len(t.Rounds)) || more && round.Out != int64(loser)+1 {
			return false
		}
	}
	return true
}

func ballotsAddUp(v *store.View) error {
	for _, p := range proposals.Scan(v, store.All{}, nil) {
		if p.Status == Draft || p.Outcome == Withdrawn {
			continue
		}
		t, err := Recount(v, p.ID)
		if err != nil {
			return err
		}
		if p.Result == nil {
			continue
		}
		r, outcome := p.judge(&t)
		if outcome != p.Outcome || r.Winner != p.Result.Winner || r.Achieved != p.Result.Achieved {
			return fmt.Errorf("ballots on %s say %s with %+v, not %s with %+v", p.ID, outcome, r, p.Outcome, *p.Result)
		}
	}
	return bundlesMatchBallots(v)
}

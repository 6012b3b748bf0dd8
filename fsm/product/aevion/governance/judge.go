package governance

import (
	"math/bits"
	"slices"
)

// Result is what a vote has led to.
type Result struct {
	QuorumMet bool    `cbor:"1,keyasint,omitempty"`
	Winner    int64   `cbor:"2,keyasint,omitempty"` // place of the option + 1, 0 for none
	Achieved  int64   `cbor:"3,keyasint,omitempty"` // of yes or of the best option, in hundredths of a percent
	Rounds    []Round `cbor:"4,keyasint,omitempty"` // of a run-off
	Entry     string  `cbor:"5,keyasint"`           // on the chain
	Points    int64   `cbor:"6,keyasint,omitempty"` // for the author
}

// Round is one count of a run-off.
type Round struct {
	Votes []int64 `cbor:"1,keyasint"`           // by option
	Out   int64   `cbor:"2,keyasint,omitempty"` // place + 1 of the option that went out after it, 0 in the last one
}

// QuorumMet tells that enough people have voted.
func (p *Proposal) QuorumMet(poll *Poll) bool {
	return poll.Ballots > 0 && reaches(poll.Ballots, p.Quorum, p.Electorate.Size)
}

// Passing tells that a proposal would pass with what the running sums say. Of a run-off
// they know the first round only.
func (p *Proposal) Passing(poll *Poll) bool {
	_, outcome := p.judge(&Tally{*poll, []Round{{Votes: poll.Votes}}})
	return outcome == Passed
}

// judge says what a tally means.
func (p *Proposal) judge(t *Tally) (r Result, o Outcome) {
	votes := t.Poll.Votes
	switch p.Mode {
	case YesNo:
		votes = votes[:2] // who abstains only helps the quorum
	case Weighted:
		votes = t.Poll.Weights
	case Ranked:
		votes, r.Rounds = t.Rounds[len(t.Rounds)-1].Votes, t.Rounds
	}
	all, best := sum(votes), slices.Max(votes)
	winner := slices.Index(votes, best)
	tie := slices.Contains(votes[winner+1:], best)
	r.QuorumMet, r.Achieved = p.QuorumMet(&t.Poll), hundredths(best, all)
	if p.Mode == YesNo {
		r.Achieved = hundredths(votes[0], all)
	}
	if !r.QuorumMet {
		return r, NoQuorum
	}
	if tie {
		return r, Tie
	}
	r.Winner = int64(winner) + 1
	if !reaches(best, p.Threshold, all) || p.Mode == YesNo && winner != 0 || p.Mode == Ranked && !wins(best, all) {
		return r, Defeated
	}
	return r, Passed
}

// next says who goes out after the latest round of a run-off; ok is false when it was
// the last one.
func (p *Proposal) next(rounds []Round) (out int, ok bool) {
	votes, before := rounds[len(rounds)-1].Votes, rounds[:len(rounds)-1]
	var racing []int
	for option := range votes {
		if !slices.ContainsFunc(before, func(r Round) bool { return r.Out == int64(option)+1 }) {
			racing = append(racing, option)
		}
	}
	best, all := slices.Max(votes), sum(votes)
	if len(racing) == 2 || wins(best, all) && reaches(best, p.Threshold, all) {
		return 0, false
	}
	// Of several with the fewest votes the latest round counts in which they differ.
	for _, round := range slices.Backward(rounds) {
		fewest := round.Votes[racing[0]]
		for _, option := range racing {
			fewest = min(fewest, round.Votes[option])
		}
		racing = slices.DeleteFunc(racing, func(option int) bool { return round.Votes[option] > fewest })
	}
	return racing[len(racing)-1], true
}

// wins tells that an option has more than half of the votes.
func wins(votes, all int64) bool { return votes > all-votes }

// reaches tells that part × 100 >= percent × whole. All are positive or zero; products
// have 128 bits.
func reaches(part, percent, whole int64) bool {
	high, low := bits.Mul64(uint64(part), 100)
	wantHigh, wantLow := bits.Mul64(uint64(whole), uint64(percent))
	return high > wantHigh || high == wantHigh && low >= wantLow
}

// hundredths is part of whole in hundredths of a percent. It is cut, so that a threshold
// that was missed never looks reached.
func hundredths(part, whole int64) int64 {
	if whole == 0 {
		return 0
	}
	high, low := bits.Mul64(uint64(part), 10_000)
	share, _ := bits.Div64(high, low, uint64(whole))
	return int64(share)
}

func sum(votes []int64) (all int64) {
	for _, n := range votes {
		all += n
	}
	return all
}

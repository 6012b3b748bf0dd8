package governance_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/product/aevion/governance"
	"coffer/node/tools/testenv"
	"coffer/store"
)

var booking = governance.Booking{Module: "bank", Voter: "voter", Vote: 1, Author: "author", Passed: 5, Rejected: 1}

// opened is a proposal that can be voted on. One percent have to vote, and half of them to
// agree, unless it says something else. The actor stays who it was.
func opened(b *bank.Bank, s governance.Suggest) governance.Proposal {
	b.Helper()
	before := b.Actor
	b.As(b.Admin())
	s.Booking, s.Category = booking, "protocol"
	s.Quorum, s.Threshold = cmp.Or(s.Quorum, 1), cmp.Or(s.Threshold, 50)
	p := fsmtest.Must(b.Machine, governance.Propose, s)
	p = fsmtest.Must(b.Machine, governance.OpenVote, governance.Opening{ID: p.ID, Wording: s.Wording})
	b.As(before)
	return p
}

// closed ends a vote now.
func closed(b *bank.Bank, id store.ID) governance.Proposal {
	b.Helper()
	before := b.Actor
	b.As(b.Admin())
	done := fsmtest.Must(b.Machine, governance.CloseVote, governance.End{ID: id})
	b.As(before)
	return done.Proposal
}

// citizens are users, registered before any vote is opened.
func citizens(b *bank.Bank, count int) (all []fsm.Actor) {
	b.Admin()
	for i := range count {
		all = append(all, b.Register(fmt.Sprintf("citizen-%d@example.org", i)))
	}
	return all
}

// The contract publishes these ballots and what comes of them.
func TestTheRunOffOfTheContract(t *testing.T) {
	rankings := [][]string{{"A"}, {"A"}, {"A"}, {"B", "A"}, {"B", "A"}, {"C", "B"}, {"C", "B"}, {"D", "C"}}
	b := bank.New(t, fsmtest.Options{})
	voters := citizens(b, len(rankings))
	for _, c := range []struct {
		ballots  int
		out      []int64
		winner   int64
		achieved int64
	}{
		{8, []int64{4, 2, 0}, 1, 6250},
		{7, []int64{4, 3, 0}, 2, 5714},
	} {
		p := opened(b, governance.Suggest{Mode: governance.Ranked, Wording: governance.Wording{Options: []string{"A", "B", "C", "D"}}})
		for i, ranking := range rankings[:c.ballots] {
			b.As(voters[i])
			fsmtest.Must(b.Machine, governance.CastVote, governance.Vote{Proposal: p.ID, Ranking: ranking})
		}
		p = closed(b, p.ID)
		var out []int64
		for _, round := range p.Result.Rounds {
			out = append(out, round.Out)
		}
		b.Equal(out, c.out)
		b.Equal([]any{p.Outcome, p.Result.Winner, p.Result.Achieved}, []any{governance.Passed, c.winner, c.achieved})
	}
}

func TestAnOutcomeFollowsFromWholeNumbers(t *testing.T) {
	yesNo := func(yes, no, abstain int) (votes []governance.Vote) {
		for i, count := range []int{yes, no, abstain} {
			for range count {
				votes = append(votes, governance.Vote{Choice: []string{"yes", "no", "abstain"}[i]})
			}
		}
		return votes
	}
	share := func(parts ...int64) governance.Vote {
		var v governance.Vote
		for i, part := range parts {
			if part > 0 {
				v.Shares = append(v.Shares, governance.Share{Option: []string{"A", "B", "C"}[i], Part: part})
			}
		}
		return v
	}
	rank := func(options ...string) governance.Vote { return governance.Vote{Ranking: options} }
	const electorate = 10 // the administrator included
	for _, c := range []struct {
		name      string
		mode      governance.Mode
		quorum    int64
		threshold int64
		votes     []governance.Vote
		outcome   governance.Outcome
		winner    int64
		achieved  int64
		points    int64
	}{
		{"a majority", governance.YesNo, 10, 50, yesNo(2, 1, 0), governance.Passed, 1, 6666, 5},
		{"two thirds are less than 67 percent", governance.YesNo, 10, 67, yesNo(2, 1, 0), governance.Defeated, 1, 6666, 1},
		{"the threshold itself is enough", governance.YesNo, 10, 75, yesNo(3, 1, 0), governance.Passed, 1, 7500, 5},
		{"as many no as yes", governance.YesNo, 10, 1, yesNo(2, 2, 0), governance.Tie, 0, 5000, 1},
		{"more no than yes", governance.YesNo, 10, 1, yesNo(1, 2, 0), governance.Defeated, 2, 3333, 1},
		{"abstentions count for the quorum", governance.YesNo, 30, 50, yesNo(1, 0, 2), governance.Passed, 1, 10000, 5},
		{"one ballot short of the quorum", governance.YesNo, 31, 50, yesNo(3, 0, 0), governance.NoQuorum, 0, 10000, 0},
		{"only abstentions", governance.YesNo, 10, 50, yesNo(0, 0, 3), governance.Tie, 0, 0, 1},
		{"nobody votes", governance.YesNo, 10, 50, nil, governance.NoQuorum, 0, 0, 0},
		{"shares", governance.Weighted, 10, 50, []governance.Vote{share(5000, 3000, 2000), share(1, 0, 0)}, governance.Passed, 1, 5000, 5},
		{"shares that miss the threshold by one in ten thousand", governance.Weighted, 10, 50, []governance.Vote{share(4999, 3000, 2001)}, governance.Defeated, 1, 4999, 1},
		{"equal shares", governance.Weighted, 10, 1, []governance.Vote{share(4000, 4000), {Choice: "C"}, share(6000, 6000-2000)}, governance.Tie, 0, 3571, 1},
		{"a choice is a ballot with one option", governance.Ranked, 10, 50, []governance.Vote{{Choice: "B"}, rank("B", "A"), rank("A")}, governance.Passed, 2, 6666, 5},
		{"a run-off ends in a tie", governance.Ranked, 10, 50, []governance.Vote{rank("A"), rank("B"), rank("C")}, governance.Tie, 0, 5000, 1},
		{"the winner of a run-off misses the threshold", governance.Ranked, 10, 80, []governance.Vote{rank("A"), rank("A", "B"), rank("B"), rank("C", "A")}, governance.Defeated, 1, 7500, 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			b := bank.New(t, fsmtest.Options{Unchecked: true})
			voters := citizens(b, electorate-1)
			s := governance.Suggest{Mode: c.mode, Quorum: c.quorum, Threshold: c.threshold}
			if c.mode != governance.YesNo {
				s.Wording.Options = []string{"A", "B", "C"}
			}
			p := opened(b, s)
			for i, vote := range c.votes {
				b.As(voters[i])
				vote.Proposal = p.ID
				fsmtest.Must(b.Machine, governance.CastVote, vote)
			}
			p = closed(b, p.ID)
			b.Equal([]any{p.Outcome, p.Result.Winner, p.Result.Achieved, p.Result.Points}, []any{c.outcome, c.winner, c.achieved, c.points})
			b.Equal(p.Electorate.Size, int64(electorate))
			b.CheckInvariants()
		})
	}
}

func TestOneUserHasOneVote(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	ann := citizens(b, 1)[0]
	p := opened(b, governance.Suggest{Mode: governance.YesNo})
	b.As(ann)
	requests := make([]fsm.Request, 64) // in one entry
	for i := range requests {
		requests[i] = fsmtest.Request(b.Machine, governance.CastVote, governance.Vote{Proposal: p.ID, Choice: []string{"yes", "no"}[i%2]})
	}
	counted := 0
	for _, o := range b.Apply(requests...) {
		if o.Rejection == nil {
			counted++
			continue
		}
		b.Equal(o.Rejection.Code, governance.ErrVoted.Code)
	}
	b.Equal(counted, 1)
	b.Equal(b.Score(ann.ID), int64(1))
	b.Equal(closed(b, p.ID).Result.Achieved, int64(10000))
}

// Who comes later, or proves the address later, was not counted.
func TestTheElectorateIsThatOfTheOpening(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.Set("AEVION_REQUIRE_VERIFIED_EMAIL", "1")
	before := citizens(b, 3)
	for _, u := range append(before[:1:1], b.Admin()) {
		b.AsNode(func() {
			b.As(fsm.Actor{Kind: fsm.Operator, ID: "root"})
			fsmtest.Must(b.Machine, identity.VerifyEmail, identity.Subject{Tenant: u.Tenant, User: store.ID(u.ID)})
		})
	}
	b.RegisterIn(identity.VirtuOZ, "stranger@example.org")
	p := opened(b, governance.Suggest{Mode: governance.YesNo})
	b.Equal(p.Electorate.Size, int64(2))
	late := b.Register("late@example.org")
	yes := governance.Vote{Proposal: p.ID, Choice: "yes"}
	for _, u := range []fsm.Actor{before[1], late} {
		b.As(u)
		fsmtest.Must(b.Machine, identity.ProveAddress, identity.Verification{Until: b.Clock.Add(store.Hour)})
		fsmtest.Rejects(b.Machine, governance.CastVote, yes, governance.ErrNotEligible)
	}
	b.As(before[0])
	fsmtest.Must(b.Machine, governance.CastVote, yes)
	fsmtest.Must(b.Machine, identity.DeleteAccount, identity.Delete{Version: 1})
	b.Equal(opened(b, governance.Suggest{Mode: governance.YesNo}).Electorate.Size, int64(3)) // one left, two are new
}

// The chain takes 16 KiB of an entry; each of these letters needs ten bytes there.
func TestTheLongestOptionsFitOnTheChain(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Unchecked: true})
	voters := citizens(b, 3)
	var options []string
	for i := range 10 {
		options = append(options, strings.Repeat("\U0001F5F3", 79)+string(rune('0'+i)))
	}
	p := opened(b, governance.Suggest{Mode: governance.Ranked, Wording: governance.Wording{Options: options}})
	for i, u := range voters {
		b.As(u)
		fsmtest.Must(b.Machine, governance.CastVote, governance.Vote{Proposal: p.ID, Choice: options[i]})
	}
	b.Equal(len(closed(b, p.ID).Result.Rounds), 9)
}

// The leader counts what is too much for one command, and nobody votes meanwhile.
func TestManyBallotsAreCountedOutsideOfTheLog(t *testing.T) {
	b := bank.New(t, fsmtest.Options{}, governance.StuffingModule())
	ann := citizens(b, 1)[0]
	p := opened(b, governance.Suggest{Mode: governance.Ranked, Wording: governance.Wording{Options: governance.Names(10)}})
	fsmtest.Must(b.Machine, governance.Stuff, governance.Stuffing{Proposal: p.ID, Count: 300})
	count := func() (t governance.Tally) {
		b.Read(func(v *store.View) {
			var err error
			if t, err = governance.Recount(v, p.ID); err != nil {
				b.Fatal(err)
			}
		})
		return t
	}
	early := count()
	b.AsNode(func() {
		fsmtest.Rejects(b.Machine, governance.DecideVote, governance.Decision{ID: p.ID, Tally: early}, governance.ErrNotOver)
	})
	b.As(ann)
	fsmtest.Must(b.Machine, governance.CastVote, governance.Vote{Proposal: p.ID, Choice: "option 1"})
	trial := b.Caller()
	b.As(b.Admin())
	trial.From.Actor, trial.From.DryRun = b.Actor, true
	foreseen, err := governance.CloseVote.Submit(trial, b.Proposer(), governance.End{ID: p.ID})
	if err != nil || foreseen.Proposal.Result == nil {
		t.Fatal(foreseen, err)
	}
	p = closed(b, p.ID)
	b.Equal([]any{p.Status, p.StatusAt(b.Clock), p.Result == nil}, []any{governance.Open, governance.Closing, true})
	fsmtest.Rejects(b.Machine, governance.CloseVote, governance.End{ID: p.ID}, governance.ErrNoOpen)
	fsmtest.Rejects(b.Machine, governance.CastVote, governance.Vote{Proposal: p.ID, Choice: "option 1"}, governance.ErrNotOpen)
	b.Reopen(false) // the leader fails before it has counted, and another one goes on
	b.AsNode(func() {
		wrong := count()
		wrong.Rounds = append(wrong.Rounds[:0:0], wrong.Rounds...)
		wrong.Rounds[1].Out = wrong.Rounds[0].Out
		for _, tally := range []governance.Tally{early, wrong} {
			fsmtest.Rejects(b.Machine, governance.DecideVote, governance.Decision{ID: p.ID, Tally: tally}, governance.ErrMiscounted)
		}
		fsmtest.Must(b.Machine, governance.DecideVote, governance.Decision{ID: p.ID, Tally: count()})
		fsmtest.Rejects(b.Machine, governance.DecideVote, governance.Decision{ID: p.ID, Tally: count()}, governance.ErrNoOpen)
	})
	b.Read(func(v *store.View) {
		p, _ = governance.Get(v, identity.AEVION, p.ID)
		b.Equal(p.EndedBy, store.ID(b.Admin().ID))
		foreseen.Proposal.Result.Entry = p.Result.Entry
		b.Equal(p.Result, foreseen.Proposal.Result)
		entry, _ := ledger.FindEntry(v, p.Result.Entry)
		b.Equal([]any{entry.Kind, entry.Actor(), entry.PublicText("outcome")}, []any{"governance-decision", p.EndedBy, string(p.Outcome)})
	})
}

// A run-off is compared with one that a person would do on paper.
func TestRandomElectionsAgreeWithAPlainCount(t *testing.T) {
	seed := testenv.Seed(t)
	random := rand.New(rand.NewPCG(seed, 0))
	b := bank.New(t, fsmtest.Options{Unchecked: true})
	voters := citizens(b, 12)
	for range 40 {
		options := governance.Names(2 + random.IntN(4))
		s := governance.Suggest{Mode: governance.Ranked, Wording: governance.Wording{Options: options}, Threshold: int64(50 + random.IntN(40))}
		p := opened(b, s)
		var piles [][]string
		for _, u := range voters[:1+random.IntN(len(voters))] {
			var ranking []string
			for _, option := range random.Perm(len(options))[:1+random.IntN(len(options))] {
				ranking = append(ranking, options[option])
			}
			b.As(u)
			if random.IntN(4) == 0 {
				fsmtest.Rejects(b.Machine, governance.CastVote, governance.Vote{Proposal: p.ID, Ranking: append(ranking, ranking[0])}, governance.ErrInvalidBallot)
			}
			fsmtest.Must(b.Machine, governance.CastVote, governance.Vote{Proposal: p.ID, Ranking: ranking})
			piles = append(piles, ranking)
		}
		outcome, winner := onPaper(options, piles, int(s.Threshold))
		p = closed(b, p.ID)
		got := ""
		if p.Result.Winner > 0 {
			got = options[p.Result.Winner-1]
		}
		if p.Outcome != outcome || got != winner {
			t.Fatalf("%v with threshold %d: %s for %q, on paper %s for %q", piles, s.Threshold, p.Outcome, got, outcome, winner)
		}
	}
}

// onPaper sorts ballots into piles until one option has won.
func onPaper(options []string, ballots [][]string, threshold int) (governance.Outcome, string) {
	var history []map[string]int
	racing := map[string]bool{}
	for _, option := range options {
		racing[option] = true
	}
	for {
		pile, all := map[string]int{}, 0
		for _, ballot := range ballots {
			for _, option := range ballot {
				if racing[option] {
					pile[option]++
					all++
					break
				}
			}
		}
		history = append(history, pile)
		var left []string
		for _, option := range options {
			if racing[option] {
				left = append(left, option)
			}
			if 2*pile[option] > all && 100*pile[option] >= threshold*all {
				return governance.Passed, option
			}
		}
		if len(left) == 2 {
			switch first, second := pile[left[0]], pile[left[1]]; {
			case first > second:
				return governance.Defeated, left[0]
			case second > first:
				return governance.Defeated, left[1]
			}
			return governance.Tie, ""
		}
		loser := left[0]
		for _, option := range left[1:] {
			worse := true // a later option goes out if all rounds are equal
			for i := len(history) - 1; i >= 0; i-- {
				if history[i][option] != history[i][loser] {
					worse = history[i][option] < history[i][loser]
					break
				}
			}
			if worse {
				loser = option
			}
		}
		racing[loser] = false
	}
}

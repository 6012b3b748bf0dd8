package governance_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/product/aevion/governance"
	"coffer/node/tools/testenv"
	"coffer/store"
)

// plain is a proposal as a person would keep it on a sheet of paper.
type plain struct {
	id         store.ID
	author     string
	status     governance.Status
	electorate map[string]bool
	votes      map[string]string
}

// close says what must come of closing it, as an outcome or the code of a refusal.
func (p *plain) close(who string, admin bool) string {
	if p.status == governance.Draft && (admin || who == p.author) {
		p.status = governance.Rejected
		return string(governance.Withdrawn)
	}
	if !admin {
		return identity.ErrForbidden.Code
	}
	if p.status != governance.Open {
		return governance.ErrNoOpen.Code
	}
	count := map[string]int{}
	for _, choice := range p.votes {
		count[choice]++
	}
	p.status = governance.Rejected
	switch yes, no := count["yes"], count["no"]; {
	case len(p.votes) == 0:
		return string(governance.NoQuorum)
	case yes == no:
		return string(governance.Tie)
	case yes < no:
		return string(governance.Defeated)
	}
	p.status = governance.Executed
	return string(governance.Passed)
}

// vote says how a vote must be refused, "" if it counts.
func (p *plain) vote(who, choice string) string {
	switch {
	case p.status != governance.Open:
		return governance.ErrNotOpen.Code
	case !p.electorate[who]:
		return governance.ErrNotEligible.Code
	case choice == "maybe":
		return governance.ErrInvalidChoice.Code
	case p.votes[who] != "":
		return governance.ErrVoted.Code
	}
	p.votes[who] = choice
	return ""
}

// codeOf is how a command was refused, "" if it was not.
func codeOf(b *bank.Bank, err error) string {
	refused, ok := fsm.AsRejection(err)
	if err != nil && !ok {
		b.Fatal(err)
	}
	if refused == nil {
		return ""
	}
	return refused.Code
}

func TestRandomHistoriesAgreeWithAPlainModel(t *testing.T) {
	seed := testenv.Seed(t)
	random := rand.New(rand.NewPCG(seed, 0))
	b := bank.New(t, fsmtest.Options{})
	users := append(citizens(b, 4), b.Admin()) // those who are here; the administrator stays
	var all []*plain
	votes, voters := int64(0), map[string]bool{}
	for step := range 300 {
		who := users[random.IntN(len(users))]
		admin := who.ID == b.Admin().ID
		b.As(who)
		action := random.IntN(20)
		if len(all) == 0 || action == 0 {
			p := fsmtest.Must(b.Machine, governance.Propose, governance.Suggest{Mode: governance.YesNo, Category: "social", Quorum: 1, Threshold: 50, Booking: booking})
			all = append(all, &plain{id: p.ID, author: who.ID, status: governance.Draft, votes: map[string]string{}})
			continue
		}
		p := all[len(all)-1-random.IntN(min(len(all), 4))]
		var got, want string
		switch {
		case action == 1:
			users = append(users, b.Register(fmt.Sprintf("late-%d@example.org", step)))
		case action == 2 && !admin && len(users) > 3:
			fsmtest.Must(b.Machine, identity.DeleteAccount, identity.Delete{Version: 1})
			for i, u := range users {
				if u.ID == who.ID {
					users = append(users[:i], users[i+1:]...)
					break
				}
			}
		case action < 6:
			b.As(b.Admin())
			want = governance.ErrNoDraft.Code
			here := map[string]bool{}
			for _, u := range users {
				here[u.ID] = true
			}
			if p.status == governance.Draft && here[p.author] {
				want, p.status, p.electorate = "", governance.Open, here
			}
			got = codeOf(b, bank.Submit(b, governance.OpenVote, governance.Opening{ID: p.id}))
		case action == 6:
			want = p.close(who.ID, admin)
			done, err := governance.CloseVote.Submit(b.Caller(), b.Proposer(), governance.End{ID: p.id})
			if got = codeOf(b, err); got == "" {
				got = string(done.Proposal.Outcome)
			}
		default:
			choice := []string{"yes", "yes", "no", "no", "abstain", "maybe"}[random.IntN(6)]
			want = p.vote(who.ID, choice)
			if got = codeOf(b, bank.Submit(b, governance.CastVote, governance.Vote{Proposal: p.id, Choice: choice})); got == "" {
				votes++
				voters[who.ID] = true
			}
		}
		if got != want {
			t.Fatalf("step %d, action %d on %+v: %q, the model says %q", step, action, p, got, want)
		}
	}
	b.Read(func(v *store.View) {
		s := governance.StatsOf(v, identity.AEVION)
		b.Equal([]int64{s.Votes, s.Voters}, []int64{votes, int64(len(voters))})
		for _, status := range []governance.Status{governance.Draft, governance.Open, governance.Executed, governance.Rejected} {
			count := int64(0)
			for _, p := range all {
				if p.status == status {
					count++
				}
			}
			b.Equal(governance.Count(v, identity.AEVION, governance.Filter{Status: status}), count)
		}
	})
}

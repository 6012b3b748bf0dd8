package governance_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/product/aevion/governance"
	"coffer/store"
)

func TestRefusals(t *testing.T) {
	yesNo := governance.Suggest{Mode: governance.YesNo}
	weighted := governance.Suggest{Mode: governance.Weighted, Wording: governance.Wording{Options: []string{"A", "B"}}}
	nobody := fsm.Actor{Tenant: identity.AEVION}

	// draft is one of the acting user, whom it leaves acting.
	draft := func(b *bank.Bank) store.ID {
		p, err := governance.Propose.Submit(b.Caller(), b.Proposer(), yesNo)
		if err != nil {
			b.Fatal(err)
		}
		return p.ID
	}
	open := func(b *bank.Bank, id store.ID) error {
		return bank.Submit(b, governance.OpenVote, governance.Opening{ID: id})
	}
	end := func(b *bank.Bank, id store.ID) error {
		return bank.Submit(b, governance.CloseVote, governance.End{ID: id})
	}
	// administer are the refusals of those who may not, and of what is not there.
	administer := func(command, missing string, act func(*bank.Bank, store.ID) error) []bank.Refusal {
		return []bank.Refusal{
			bank.On(command, missing, func(b *bank.Bank) error { b.As(b.Admin()); return act(b, "prop_0") }),
			bank.On(command, "forbidden", func(b *bank.Bank) error {
				b.Register("ann@example.org")
				id := draft(b)
				b.Register("bob@example.org")
				return act(b, id)
			}),
			bank.On(command, "second_factor_required", func(b *bank.Bank) error {
				b.Register("ann@example.org")
				id := draft(b)
				b.As(b.Admin())
				b.Set("AEVION_ADMIN_REQUIRE_MFA", "1")
				return act(b, id)
			}),
		}
	}
	vote := func(code string, s governance.Suggest, ask func(*bank.Bank, *governance.Vote)) bank.Refusal {
		return bank.On("governance.vote/1", code, func(b *bank.Bank) error {
			b.Register("ann@example.org")
			v := governance.Vote{Proposal: opened(b, s).ID, Choice: "yes"}
			ask(b, &v)
			return bank.Submit(b, governance.CastVote, v)
		})
	}
	decide := func(code string, id func(*bank.Bank) store.ID) bank.Refusal {
		return bank.On("governance.decide/1", code, func(b *bank.Bank) (err error) {
			d := governance.Decision{ID: id(b)}
			b.AsNode(func() { err = bank.Submit(b, governance.DecideVote, d) })
			return err
		})
	}
	over := func(b *bank.Bank) store.ID {
		p := opened(b, yesNo)
		b.Clock = p.EndsAt
		return p.ID
	}

	cases := append(administer("governance.open/1", "draft_proposal_not_found", open), administer("governance.close/1", "open_proposal_not_found", end)...)
	bank.CheckRefusals(t, "governance.", append(cases, []bank.Refusal{
		bank.On("governance.propose/1", "auth_required", func(b *bank.Bank) error { return bank.Submit(b, governance.Propose, yesNo) }),
		bank.On("governance.open/1", "second_person_required", func(b *bank.Bank) error {
			b.As(b.Admin())
			b.Set("AEVION_FOUR_EYES", "1")
			return open(b, draft(b))
		}),
		bank.On("governance.close/1", "second_person_required", func(b *bank.Bank) error {
			p := opened(b, yesNo)
			b.As(b.Admin())
			b.Set("AEVION_FOUR_EYES", "1")
			return end(b, p.ID)
		}),
		bank.On("governance.close/1", "ledger_not_founded", func(b *bank.Bank) error {
			p := opened(b, yesNo)
			b.As(b.Admin())
			return end(b, p.ID)
		}),
		vote("auth_required", yesNo, func(b *bank.Bank, _ *governance.Vote) { b.As(nobody) }),
		vote("proposal_not_found", yesNo, func(_ *bank.Bank, v *governance.Vote) { v.Proposal = "prop_0" }),
		vote("voting_not_open", yesNo, func(b *bank.Bank, v *governance.Vote) { closed(b, v.Proposal) }),
		vote("voting_not_open", yesNo, func(b *bank.Bank, _ *governance.Vote) { b.Advance(7 * store.Day) }),
		vote("not_eligible", yesNo, func(b *bank.Bank, _ *governance.Vote) { b.Register("late@example.org") }),
		vote("invalid_choice", yesNo, func(_ *bank.Bank, v *governance.Vote) { v.Choice = "maybe" }),
		vote("invalid_choice", weighted, func(_ *bank.Bank, v *governance.Vote) {
			v.Choice, v.Shares = "", []governance.Share{{Option: "C", Part: 1}}
		}),
		vote("invalid_ballot", yesNo, func(_ *bank.Bank, v *governance.Vote) { v.Ranking = []string{"yes"} }),
		vote("invalid_ballot", weighted, func(_ *bank.Bank, v *governance.Vote) {
			v.Choice, v.Shares = "", []governance.Share{{Option: "A", Part: 6000}, {Option: "B", Part: 4001}}
		}),
		vote("invalid_ballot", weighted, func(_ *bank.Bank, v *governance.Vote) {
			v.Choice, v.Shares = "", []governance.Share{{Option: "A", Part: 1}, {Option: "A", Part: 1}}
		}),
		vote("already_voted", yesNo, func(b *bank.Bank, v *governance.Vote) {
			if err := bank.Submit(b, governance.CastVote, *v); err != nil {
				b.Fatal(err)
			}
		}),
		bank.On("governance.decide/1", "not_permitted", func(b *bank.Bank) error {
			b.As(b.Admin())
			return bank.Submit(b, governance.DecideVote, governance.Decision{ID: over(b)})
		}),
		decide("open_proposal_not_found", func(*bank.Bank) store.ID { return "prop_0" }),
		decide("vote_is_not_over", func(b *bank.Bank) store.ID { return opened(b, yesNo).ID }),
		decide("ballots_miscounted", over),
		bank.On("governance.decide/1", "ledger_not_founded", func(b *bank.Bank) (err error) {
			d := governance.Decision{ID: over(b)}
			b.AsNode(func() {
				d.Tally.Poll.Votes = make([]int64, 3)
				err = bank.Submit(b, governance.DecideVote, d)
			})
			return err
		}),
	}...))
}

package modules_test

import (
	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/product/aevion/governance"
	"coffer/store"
)

// proposals leaves a draft, one that was withdrawn, a vote that the leader has closed and
// one without a quorum.
func proposals(b *bank.Bank, ann, admin fsm.Actor) {
	says := governance.Wording{Title: "sealed", Summary: "sealed", Body: "sealed", Options: []string{"A", "B"}}
	suggest := governance.Suggest{Wording: says, Category: "treasury", Mode: governance.Ranked, Quorum: 1, Threshold: 50,
		Booking: governance.Booking{Module: "bank", Voter: "voter", Vote: 1, Author: "author", Passed: 5, Rejected: 1}}
	b.As(ann)
	fsmtest.Must(b.Machine, governance.Propose, suggest)
	suggest.EndsAt = b.Clock.Add(store.Hour)
	p := fsmtest.Must(b.Machine, governance.Propose, suggest)
	b.As(admin)
	fsmtest.Must(b.Machine, governance.OpenVote, governance.Opening{ID: p.ID, Wording: says})
	b.As(ann)
	fsmtest.Must(b.Machine, governance.CastVote, governance.Vote{Proposal: p.ID, Ranking: []string{"B", "A"}, Reason: "sealed"})
	b.Advance(store.Hour)
	b.AsNode(func() {
		var t governance.Tally
		b.Read(func(v *store.View) { t, _ = governance.Recount(v, p.ID) })
		fsmtest.Must(b.Machine, governance.DecideVote, governance.Decision{ID: p.ID, Tally: t})
	})
	b.As(admin)
	for _, open := range []bool{true, false} {
		id := fsmtest.Must(b.Machine, governance.Propose, suggest).ID
		if open {
			fsmtest.Must(b.Machine, governance.OpenVote, governance.Opening{ID: id, Wording: says})
		}
		fsmtest.Must(b.Machine, governance.CloseVote, governance.End{ID: id})
	}
}

package governance

import (
	"coffer/fsm"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name:   "governance",
		Tables: fsm.Tables{Unbound: []store.Shape{proposals, bodies, lists, lengths, ballots, bundles, voters, polls, stats}},
		Commands: []fsm.Handler{
			fsm.Handle(Propose, propose), fsm.Handle(OpenVote, openVote), fsm.Handle(CastVote, castVote),
			fsm.Handle(CloseVote, closeVote), fsm.Handle(DecideVote, decideVote),
		},
		Invariants: []fsm.Invariant{
			{Name: "proposals are on their lists", Check: proposalsListed},
			{Name: "results follow from the ballots", Check: ballotsAddUp},
			{Name: "votes and voters are counted", Check: votesCounted},
		},
	}
}

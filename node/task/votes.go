package task

import (
	"context"

	"coffer/fsm"
	"coffer/fsm/product/aevion/governance"
	"coffer/store"
)

// Votes counts the ballots of votes that are over, and closes them. It reads a view, so
// payments go on meanwhile, however many ballots there are.
func Votes() Task {
	return expiry("votes", governance.Ending, func(p governance.Proposal) store.Time { return p.EndsAt }, governance.ErrNotOver,
		func(ctx context.Context, lead Lead, p governance.Proposal) error {
			decision := governance.Decision{ID: p.ID}
			err := lead.Read(ctx, fsm.Stale, func(v *store.View) (err error) {
				decision.Tally, err = governance.Recount(v, p.ID)
				return err
			})
			if err != nil {
				return err
			}
			return submit(ctx, lead, governance.DecideVote, decision)
		})
}

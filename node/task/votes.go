package task

import (
	"coffer/fsm"
	"coffer/fsm/product/governance"
	"coffer/store"
)

// Votes counts the ballots of votes that are over, and closes them. It reads a view, so
// payments go on meanwhile, however many ballots there are.
func Votes() Task {
	return expiry("votes", governance.Ending, func(p governance.Proposal) (store.ID, store.Time) { return p.ID, p.EndsAt },
		governance.ErrNotOver, func(c fsm.Caller, lead Lead, id store.ID) error {
			decision := governance.Decision{ID: id}
			err := lead.Read(c, fsm.Stale, func(v *store.View) (err error) {
				decision.Tally, err = governance.Recount(v, id)
				return err
			})
			if err != nil {
				return err
			}
			_, err = governance.DecideVote.Submit(c, lead, decision)
			return err
		})
}

package payment

import (
	"slices"

	"coffer/fsm"
)

// lateRecalls is the postponed item that makes openRecallsLate run.
type lateRecalls struct{}

// postponeLateRecalls has openRecallsLate run when version 7 is put in force, but after all other listeners of fsm.Finalized.
// A webhook from before version 5 gets its position in the feed from one of them, and would miss the events of the recalls.
func postponeLateRecalls(ctx *fsm.Context, before uint32) error {
	if before < 7 && ctx.Version >= 7 {
		ctx.Postpone(lateRecalls{})
	}
	return nil
}

// openRecallsLate withholds the money of the unmatched recalls that their imports have passed over because of
// legacyTracksNoRecalls or legacyIgnoresUnmarkedRecalls. If the search for a credit needs an index that is still being
// filled, the next import finds that credit.
func openRecallsLate(ctx *fsm.Context, items []any) error {
	if !slices.ContainsFunc(items, func(item any) bool { return item == lateRecalls{} }) {
		return nil
	}
	for _, tenant := range BankTenants(ctx) {
		var debits []Line
		for _, u := range AllUnmatched(ctx, tenant, true, nil) {
			if !u.Debit || u.Rail != Bank {
				continue
			}
			// Version 1 stored no lines. The unmatched piece of a recall is money that nobody has received, see restAfter.
			if l, isStated := LineOf(ctx, tenant, u.External); isStated && !l.IsPiece {
				debits = append(debits, l)
			}
		}
		for _, l := range debits {
			l.openRecall(ctx)
		}
		findRecalledCredits(ctx, tenant)
	}
	return nil
}

package payment

import "coffer/fsm"

// openRecallsLate withholds the money of the unmatched recalls that their imports have passed over because of
// legacyTracksNoRecalls or legacyIgnoresUnmarkedRecalls. If the search for a credit needs an index that is still being
// filled, the next import finds that credit.
func openRecallsLate(ctx *fsm.Context, _ fsm.Nothing) error {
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

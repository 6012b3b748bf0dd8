package compliance

import (
	"coffer/fsm"
	"coffer/fsm/custody"
)

// legacyFreezesNoEvidence reports whether a report was filed without a copy of its evidence. That was so before version 4.
func legacyFreezesNoEvidence(ctx *fsm.Context) bool { return ctx.Version < 4 }

// legacyHasNoDeadlines reports whether a report had no time by which it was due. That was so before version 4.
func legacyHasNoDeadlines(ctx *fsm.Context) bool { return ctx.Version < 4 }

// governLate runs when version 7 is put in force. Below guard level 5, a withdrawal stayed cleared if its record was rejected
// while screening held it, and the names in its record were not screened. So each unsigned withdrawal now follows its record,
// and is screened again, because the state does not tell what its last check has covered. One whose record is rejected is
// not rolled back here: it can no longer be signed, and expires.
func governLate(ctx *fsm.Context, _ fsm.Nothing) error {
	var unsigned []custody.Withdrawal
	for _, status := range [...]custody.Status{custody.AwaitingTravelRule, custody.AwaitingSignatures} {
		for _, w := range custody.Withdrawals(ctx, custody.Filter{Status: status}, nil) {
			unsigned = append(unsigned, w)
		}
	}
	for _, w := range unsigned {
		if t, hasRecord := transfers.Get(ctx, w.Transfer); hasRecord {
			w.Clear(ctx, t.Status == Accepted)
		}
	}
	return nil
}

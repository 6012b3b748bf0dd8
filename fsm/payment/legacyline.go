package payment

import (
	"coffer/fsm"
	"coffer/store"
)

// This file names how older versions treated statement lines, deposits and recalls.

// legacyTakesBackMoreThanCredited reports whether refunds could take more from a wallet than their payment had credited.
// That was so in version 1.
func legacyTakesBackMoreThanCredited(ctx *fsm.Context) bool { return ctx.Version < 2 }

// legacyClearsToOneself reports whether staff could clear a line to a customer who is the same person as the requester or
// the approver. That was so before version 3.
func legacyClearsToOneself(ctx *fsm.Context) bool { return ctx.Version < 3 }

// legacyCannotClearAs reports whether a way of clearing a line was still unknown: AsDebit before version 3, AsPayout and
// AsSplit before version 4, and AsCapital before version 5.
func legacyCannotClearAs(ctx *fsm.Context, as ClearAs) bool {
	switch as {
	case AsDebit:
		return ctx.Version < debitVersion
	case AsPayout, AsSplit:
		return ctx.Version < payoutVersion
	case AsCapital:
		return ctx.Version < 5
	default:
		return false
	}
}

// legacyIgnoresChosenPayout reports whether a line could be cleared AsPayout only with the payout that it names, and not
// with one that staff chose. That was so before version 5.
func legacyIgnoresChosenPayout(ctx *fsm.Context) bool { return ctx.Version < 5 }

// legacyKeepsStaleReason reports whether an unmatched line kept its reason when a later import found it doubtful,
// conflicting or meant for another bank account. That was so before version 4.
func legacyKeepsStaleReason(ctx *fsm.Context) bool { return ctx.Version < 4 }

// legacyBarsDoubtfulFromPayouts reports whether staff could neither match a Doubtful line with the payout that it names nor
// split it into payouts. That was so before version 5.
func legacyBarsDoubtfulFromPayouts(r store.Reader) bool { return store.VersionOf(r) < 5 }

// legacyAttachesWithoutRules reports whether a line that staff matched with a payout was booked by code of its own, and not
// by the OutcomeRules. That was so before version 5.
func legacyAttachesWithoutRules(ctx *fsm.Context) bool { return ctx.Version < 5 }

// legacyNetsNoReturns reports whether staff could not match a debit from which the bank had taken off ACH returns. That was
// so before version 6.
func legacyNetsNoReturns(r store.Reader) bool { return store.VersionOf(r) < 6 }

// legacySetsNoPrecedents reports whether the way in which a line was booked was not kept for similar lines. That was so
// before version 6.
func legacySetsNoPrecedents(ctx *fsm.Context) bool { return ctx.Version < 6 }

// legacyLeavesNoTraces reports whether nothing recorded which postings belong to a statement line. That was so before
// version 6.
func legacyLeavesNoTraces(ctx *fsm.Context) bool { return ctx.Version < 6 }

// legacyOmitsFileAuthors reports whether the entries of an import did not name who had allowed its file. That was so before
// version 6.
func legacyOmitsFileAuthors(ctx *fsm.Context) bool { return ctx.Version < 6 }

// legacyStopsSeekingArrival reports whether a Stripe payout has been compared with as many lines of its amount as it was
// before version 6.
func legacyStopsSeekingArrival(ctx *fsm.Context, seen int) bool {
	return seen > 1000 && ctx.Version < 6
}

// legacyTracksNoRecalls reports whether nothing recorded the open recalls, or the accounts that had received a credit. That
// was so before version 5.
func legacyTracksNoRecalls(ctx *fsm.Context) bool { return ctx.Version < 5 }

// legacyHidesRecallTarget reports whether no event told a ledger's program what a recall takes back. That was so before
// version 6.
func legacyHidesRecallTarget(ctx *fsm.Context) bool { return ctx.Version < 6 }

// legacyCutsRecallSearch reports whether the search for the credit of a recall, or for the recall of a credit, read at most
// maxUndone lines of each id, and kept at most legacyMaxRecalled credits. That was so before version 6.
func legacyCutsRecallSearch(r store.Reader) bool { return store.VersionOf(r) < 6 }

// legacyMaxRecalled is the largest number of candidate credits for which one recall withholds money before version 6.
const legacyMaxRecalled = 8

// legacyLinesWithItsIDs returns up to maxUndone lines for each id, as the versions before 6 do.
func (l *Line) legacyLinesWithItsIDs(r store.Reader) (byID [][]Line) {
	for _, c := range l.opposites() {
		index := c.indexOfID()
		kin, more := store.Collect(index.Scan(r, c.key().First, nil), maxUndone)
		if more != nil { // The bank uses this id for many lines, so narrow the search by amount.
			kin, _ = store.Collect(index.ScanIn(store.Descending, r, c.key(), nil), maxUndone)
		}
		byID = append(byID, kin)
	}
	kin, _ := store.Collect(LinesOfTxID(r, l.Tenant, l.TxID), maxUndone)
	byID = append(byID, kin)
	if linesByEndToEnd.Ready(r) {
		kin, _ = store.Collect(linesByEndToEnd.ScanIn(store.Descending, r, lineAt(l.Tenant, l.EndToEnd), nil), maxUndone)
		byID = append(byID, kin)
	}
	return byID
}

// legacyIgnoresTxIDAmongCredits reports whether a recall that fitted several credits did not prefer the one with its TxID.
// That was so before version 6.
func legacyIgnoresTxIDAmongCredits(r store.Reader) bool { return store.VersionOf(r) < 6 }

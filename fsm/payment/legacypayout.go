package payment

import (
	"coffer/fsm"
	"coffer/store"
)

// This file names how older versions treated payouts, their batches and the answers of the bank.

// legacyCountsFrozenAsUncovered reports whether the payout of a frozen wallet counted as uncovered, because wallet.Stopped
// did not stop it. That was so in version 1.
func legacyCountsFrozenAsUncovered(r store.Reader) bool { return store.VersionOf(r) < 2 }

// legacyPaysPendingOwners reports whether a payout could leave while the status of its owner was pending. That was so in
// version 1.
func legacyPaysPendingOwners(r store.Reader) bool { return store.VersionOf(r) < 2 }

// legacyPaysForSuspendedPartners reports whether the payouts of a suspended partner or app could still leave. That was so
// before version 7.
func legacyPaysForSuspendedPartners(r store.Reader) bool { return store.VersionOf(r) < 7 }

// legacyRefusesClosedWallets reports whether money that came back from a rail could not enter a closed wallet. That was so
// in version 1.
func legacyRefusesClosedWallets(ctx *fsm.Context) bool { return ctx.Version < 2 }

// legacyReusesBatchNumbers reports whether batches were numbered on from the backup after a restore, so that a lost number
// was used again. That was so in version 1.
func legacyReusesBatchNumbers(ctx *fsm.Context) bool { return ctx.Version < 2 }

// legacyOmitsCountInFile reports whether a batch that ResumeExports entered did not record how many payouts its file has.
// That was so before version 4.
func legacyOmitsCountInFile(ctx *fsm.Context) bool { return ctx.Version < 4 }

// legacyReturnsOnlySettled reports whether a deposit was suspected of being the return of a payout only if that payout was
// settled. That was so before version 4.
func legacyReturnsOnlySettled(r store.Reader) bool { return store.VersionOf(r) < 4 }

// legacyWeighsVerdicts reports whether a status report was applied by weigh and heed, and not by the ReportRules. That was
// so before version 5.
func legacyWeighsVerdicts(ctx *fsm.Context) bool { return ctx.Version < 5 }

// legacyHidesBankState reports whether a change of a payout's BankState was announced to nobody. That was so before version
// 5.
func legacyHidesBankState(ctx *fsm.Context) bool { return ctx.Version < 5 }

// legacyOutcomesTakeNoLines reports whether an outcome for a payout that had ended never linked it to the statement line
// with the same reference. That was so before version 5.
func legacyOutcomesTakeNoLines(ctx *fsm.Context) bool { return ctx.Version < 5 }

// legacyExpectsNoDebit reports whether a payout that was settled by hand was not marked as still awaiting its statement
// line. That was so before version 5.
func legacyExpectsNoDebit(ctx *fsm.Context) bool { return ctx.Version < 5 }

// legacyAwaitsDebitOnlyInBatch reports whether a payout awaited a debit only if it was in a batch. That was so before
// version 5.
func legacyAwaitsDebitOnlyInBatch(r store.Reader) bool { return store.VersionOf(r) < 5 }

// legacyKeepsNoMoreLines reports whether a lost payout has the four lines that were kept for it before version 5.
func legacyKeepsNoMoreLines(ctx *fsm.Context, lost *lostPayout) bool {
	return ctx.Version < 5 && len(lost.Lines) >= 4
}

// legacyKeepsNoMoreAnswers reports whether a lost payout has as many ACH responses as were kept for it before version 6.
func legacyKeepsNoMoreAnswers(ctx *fsm.Context, lost *lostPayout) bool {
	return ctx.Version < 6 && len(lost.Answers) >= maxAnswers
}

// legacyTakesRejectAsReturn reports whether a rejected ACH entry was treated as a return of another amount, which put its
// payout in no doubt. That was so before version 6.
func legacyTakesRejectAsReturn(ctx *fsm.Context) bool { return ctx.Version < 6 }

// legacyIgnoresRepeatedReturn reports whether an ACH return that was imported again never gave its payout the file of
// returns. That was so before version 6.
func legacyIgnoresRepeatedReturn(ctx *fsm.Context) bool { return ctx.Version < 6 }

// legacyTracesFollowAge reports whether the trace numbers of a NACHA file followed the age of the payouts, and so ascended
// only within each inner batch. That is so in the batches from before version 6.
func legacyTracesFollowAge(version uint32) bool { return version < 6 }

// legacyRefusesZerosInHeaders reports whether an ACH profile could not have zeros as its origin or its company id. That was
// so before version 6.
func legacyRefusesZerosInHeaders(ctx *fsm.Context) bool { return ctx.Version < 6 }

// legacyHeaderFault is headerFault as version 5 has it.
func (p *ACHProfile) legacyHeaderFault() string {
	switch {
	case !companyIDForm.MatchString(p.CompanyID) || isZeros(p.CompanyID):
		return "--company-id must be up to ten capital letters and digits, and not only zeros"
	case !originForm.MatchString(p.Origin) || isZeros(p.Origin):
		return "--origin, which is the company id by default, must be nine or ten capital letters and digits, and not only zeros"
	}
	return ""
}

// legacyLeavesOmissionsUnmarked reports whether a payout did not itself say that exports leave it out. That was so before
// version 6.
func legacyLeavesOmissionsUnmarked(ctx *fsm.Context) bool { return ctx.Version < 6 }

// legacyFailedTakesNoLines reports whether a payout that had failed at the bank could not take the bank's debit and the
// credit that undoes it. That was so before version 6.
func legacyFailedTakesNoLines(r store.Reader) bool { return store.VersionOf(r) < 6 }

// legacyKeepsFirstDoubt reports whether a payout that was in doubt for lack of a cause stayed so, whatever later reports
// said of a copy. That was so before version 6.
func legacyKeepsFirstDoubt(ctx *fsm.Context) bool { return ctx.Version < 6 }

// legacyIgnoresSecondFile reports whether ResumeExports left a Submitted payout as it was when it found that payout in the
// file of another batch. That was so before version 6.
func legacyIgnoresSecondFile(ctx *fsm.Context) bool { return ctx.Version < 6 }

// legacyHidesRewrites reports whether the file of a batch may have been written again without a record. That is so for the
// batches from before version 6.
func legacyHidesRewrites(b *Batch) bool { return b.Version < 6 }

// legacyStopsSeekingLostDebits reports whether LostDebits has read as many unmatched lines as it did before version 6.
func legacyStopsSeekingLostDebits(r store.Reader, examined int) bool {
	return examined == 5000 && store.VersionOf(r) < 6
}

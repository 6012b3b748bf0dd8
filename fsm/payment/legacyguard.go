package payment

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/settings"
	"coffer/store"
)

// This file names the loopholes that an installation could leave open before version 7, by its guard level or by a switch.

// legacyReaddressesAlone reports whether one operator could replace the address of a payee despite dual control. Before
// version 7, that was so below guard level 5.
func legacyReaddressesAlone(r store.Reader) bool { return settings.WasBelowLevel(r, 5) }

// legacyDismissesAlone reports whether one operator could dismiss or reopen a statement line despite dual control. Before
// version 7, that was so with COFFER_DUAL_CONTROL_STRICT off.
func legacyDismissesAlone(r store.Reader) bool {
	return settings.WasOff(r, settings.LegacyStrictDualControl)
}

// legacySkipsPayoutCheck reports whether a line could be booked to a customer without being compared with that customer's
// payouts. Before version 7, that was so with COFFER_CHECK_PAYOUTS off.
func legacySkipsPayoutCheck(r store.Reader) bool {
	return settings.WasOff(r, settings.LegacyCheckPayouts)
}

// legacyChecksOnlyDebits reports whether CheckNotPayout let every credit pass, and compared a debit with fewer payouts.
// Before version 7, that was so below guard level 5.
func legacyChecksOnlyDebits(r store.Reader) bool { return settings.WasBelowLevel(r, 5) }

// legacyCheckNotPayout is CheckNotPayout while legacyChecksOnlyDebits. It compares a debit with Submitted payouts, and only
// in a bound ledger also with settled payouts whose debit is still expected.
func (u *Unmatched) legacyCheckNotPayout(ctx *fsm.Context, bearer store.ID, amount ledger.Amount) error {
	if !u.Debit || u.Payment != "" && !IsBound(ctx, u.Tenant) {
		return nil
	}
	awaited := u.submittedPayoutsOf(ctx, bearer)
	if settledByOutcome.Ready(ctx) {
		for _, p := range settledByOutcome.Scan(ctx, bearer, nil) {
			if p.EndedAt < ctx.Now.Add(-debitDays*store.Day) {
				break
			}
			if p.AwaitsDebit(ctx) {
				awaited = append(awaited, p)
			}
		}
	}
	return checkNotDebitOf(ctx, amount, awaited)
}

// settledByOutcome indexes, by account, the payouts of ledgers that were settled without a statement line. It holds few
// rows, because most payouts are settled by their lines.
var settledByOutcome = store.AddIndex(payments, "settled_by_outcome", func(p *Payment) (store.Pair[store.ID, store.Newest], bool) {
	return store.PairOf(p.Wallet, store.Newest(p.EndedAt)), p.OfLedger() && p.Out.SettledBy == ByOutcome
}).Since(4)

// legacyAwaitsOnlySubmitted reports whether the debit that a batch still awaited left out the payouts that had ended without
// their lines. Before version 7, that was so below guard level 5.
func legacyAwaitsOnlySubmitted(r store.Reader) bool { return settings.WasBelowLevel(r, 5) }

// legacyTakesSecondLine reports whether staff could match a second debit or return with a payout that already had its line.
// Before version 7, that was so below guard level 5.
func legacyTakesSecondLine(r store.Reader) bool { return settings.WasBelowLevel(r, 5) }

// legacyIgnoresNamedPayout reports whether a Doubtful line was linked to the payment of the line that it resembles, even if
// it named a payout. Before version 7, that was so below guard level 5.
func legacyIgnoresNamedPayout(r store.Reader) bool { return settings.WasBelowLevel(r, 5) }

// legacyBooksReturnedCredit reports whether a credit could be booked although its return had gone to the bank in a file that
// a restore has lost. Before version 7, that was so below guard level 5.
func legacyBooksReturnedCredit(r store.Reader) bool { return settings.WasBelowLevel(r, 5) }

// legacyExportsShortPayouts reports whether a payout was exported although a recall had taken the money that covered it.
// Before version 7, that was so with COFFER_CHECK_PAYOUTS off.
func legacyExportsShortPayouts(r store.Reader) bool {
	return settings.WasOff(r, settings.LegacyCheckPayouts)
}

// legacyIgnoresUnmarkedRecalls reports whether a debit counted as a recall only if the bank had marked it as a reversal.
// Before version 7, that was so below guard level 6.
func legacyIgnoresUnmarkedRecalls(r store.Reader) bool { return settings.WasBelowLevel(r, 6) }

// legacyCreditsStatedMoneyAgain reports whether staff could credit by hand what a statement line had already credited.
// Before version 7, that was so below guard level 6.
func legacyCreditsStatedMoneyAgain(r store.Reader) bool { return settings.WasBelowLevel(r, 6) }

// legacySkipsPartnerEntryCheck reports whether a manual entry for a partner was booked without being compared with the
// statement lines. Before version 7, that was so with QASH_CHECK_ENTRIES off.
func legacySkipsPartnerEntryCheck(r store.Reader) bool {
	return settings.WasOff(r, settings.LegacyQashCheckEntries)
}

// legacyExportsWithoutResuming reports whether payouts could be exported after a restore before anybody had run
// ResumeExports. Before version 7, that was so with COFFER_PAUSE_EXPORTS off.
func legacyExportsWithoutResuming(r store.Reader) bool {
	return settings.WasOff(r, settings.LegacyPauseExports)
}

// legacySendsRevivedPayouts reports whether the approved payouts of a restored backup went to the bank without being
// confirmed. Before version 7, that was so below guard level 5.
func legacySendsRevivedPayouts(r store.Reader) bool { return settings.WasBelowLevel(r, 5) }

// markRevivedLate runs when version 7 is put in force. It holds back the payouts that markRevived has passed over because
// of legacySendsRevivedPayouts, if their restore is still open. Nobody can have confirmed them then, because DecideRevived
// comes after ResumeExports.
func markRevivedLate(ctx *fsm.Context, _ fsm.Nothing) error {
	var passedOver []Payment
	for _, tenant := range BankTenants(ctx) {
		restore := RestoreOf(ctx, tenant)
		if !restore.Open() {
			continue
		}
		for _, p := range ByStatus(ctx, tenant, Out, Approved, nil) {
			if p.Rail == Bank && !p.Out.Revived && p.ApprovedAt <= restore.Time {
				passedOver = append(passedOver, p)
			}
		}
	}
	for _, p := range passedOver {
		p.Out.Revived = true
		p.save(ctx)
	}
	return nil
}

// legacyPaysUnclaimedAfterRestore reports whether PayUnclaimed paid out money that may have been paid in the history that a
// restore has lost. Before version 7, that was so below guard level 5.
func legacyPaysUnclaimedAfterRestore(r store.Reader) bool { return settings.WasBelowLevel(r, 5) }

// LegacyWithdrawApproval makes an Approved payout of a ledger Requested again. Only an upgrade does that, for a payout that an
// older version has approved by itself against today's rule.
func (p *Payment) LegacyWithdrawApproval(ctx *fsm.Context) {
	p.Status = Requested
	p.ApprovedAt = 0
	p.save(ctx)
}

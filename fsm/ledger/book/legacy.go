package book

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/outbox"
	"coffer/fsm/payment"
	"coffer/fsm/settings"
	"coffer/store"
)

// Published is the kind of the outbox event that carries an Event to the webhooks of a ledger before version 5. The
// outbox event holds only the attribute "at", which is the time by which Feed.At finds the Event.
const Published = "book.event"

// publish queues an event in the outbox for the webhooks of its ledger. From version 5 on it does nothing, because
// webhooks read the Feed instead.
func publish(ctx *fsm.Context, name string, at store.Time) {
	if ctx.Version >= 5 || outbox.CountsOf(ctx, name).Endpoints == 0 {
		return
	}
	outbox.Publish(ctx, outbox.Event{Kind: Published, Tenant: name, Facts: []fsm.Detail{fsm.Number("at", int64(at))}})
}

// legacyRestoresSilently reports whether a restore leaves no event that warns a ledger's clients. That was so before version 5.
func legacyRestoresSilently(ctx *fsm.Context) bool { return ctx.Version < 5 }

// legacyKeepsTextsInResults reports whether the stored result of a command holds the texts of its transaction, where no
// erasure reaches them. That was so before version 5.
func legacyKeepsTextsInResults(ctx *fsm.Context) bool { return ctx.Version < 5 }

// legacyOmitsForceOfReversals reports whether a forced reversal overrides limits without its entry saying so. That was so
// before version 3.
func legacyOmitsForceOfReversals(ctx *fsm.Context) bool { return ctx.Version < 3 }

// legacyStaffOpenNoAccounts reports whether opening an account is no task of staff. That was so before version 6.
func legacyStaffOpenNoAccounts(r store.Reader) bool { return store.VersionOf(r) < staffOpeningVersion }

// legacyPreviewOmitsNewAccounts reports whether the effects of a command leave out the accounts that it opens. That was so
// before version 6.
func legacyPreviewOmitsNewAccounts(ctx *fsm.Context) bool { return ctx.Version < staffOpeningVersion }

// legacyStaffFreezeLikeKeys reports whether staff have no flag of their own, and freeze with ledger.Frozen as the ledger's
// keys do. That was so before version 5.
func legacyStaffFreezeLikeKeys(r store.Reader) bool { return store.VersionOf(r) < 5 }

// legacyLowersOneSideOfExchange reports whether UpTo can lower one side of a currency exchange while the other side is booked
// in full. Before version 7, that was so below guard level 6.
func legacyLowersOneSideOfExchange(r store.Reader) bool { return settings.WasBelowLevel(r, 6) }

// legacyIssuesKeysAlone reports whether, despite dual control, one operator can issue a key that writes. Before version 7,
// that was so with COFFER_DUAL_CONTROL_KEYS off.
func legacyIssuesKeysAlone(r store.Reader) bool {
	return settings.WasOff(r, settings.LegacyDualControlKeys)
}

// legacyLendsToStoppedParties reports whether a party that screening stops can still draw on an asset account, such as a loan.
// Before version 7, that was so with COFFER_STRICT_SCREENING off.
func legacyLendsToStoppedParties(r store.Reader) bool {
	return settings.WasOff(r, settings.LegacyStrictScreening)
}

// legacyApprovesUncoveredPayouts reports whether a payout that overdraws a revenue or equity account can pass without an
// approval. Before version 7, that was so below guard level 6.
func legacyApprovesUncoveredPayouts(r store.Reader) bool { return settings.WasBelowLevel(r, 6) }

// reviewUncoveredLate runs when version 7 is put in force. A payout that the daily limit has approved because of
// legacyApprovesUncoveredPayouts needs an approver now, unless it has been in a batch, or waits for a decision after a restore.
func reviewUncoveredLate(ctx *fsm.Context, _ fsm.Nothing) error {
	if settings.LegacyGuardLevel.Of(ctx) >= 6 {
		return nil
	}
	var uncovered []payment.Payment
	for _, tenant := range payment.BankTenants(ctx) {
		for _, p := range payment.ByStatus(ctx, tenant, payment.Out, payment.Approved, nil) {
			isApprovedByLimit := p.OfLedger() && p.ApprovedAt == p.CreatedAt
			if isApprovedByLimit && p.Out.RefusedIn == 0 && !p.Out.Revived && Uncovered(ctx, &p) > 0 {
				uncovered = append(uncovered, p)
			}
		}
	}
	for _, p := range uncovered {
		p.LegacyWithdrawApproval(ctx)
	}
	return nil
}

// legacyBooksBeyondLine reports whether a key without the scope Write can move any amount when it books a line. Before
// version 7, that was so with COFFER_STRICT_SCOPES off.
func legacyBooksBeyondLine(r store.Reader) bool {
	return settings.WasOff(r, settings.LegacyStrictScopes)
}

// legacyBooksUndebitedReturns reports whether the return of a payout can be booked while the payout's money is still on
// hold. Before version 7, that was so with COFFER_CHECK_PAYOUTS off.
func legacyBooksUndebitedReturns(r store.Reader) bool {
	return settings.WasOff(r, settings.LegacyCheckPayouts)
}

// legacyReturnsOnlySettledPayouts reports whether a credit cannot be booked for a payout that is no longer settled, even if
// that payout still awaits the line of its return. That was so before version 5.
func legacyReturnsOnlySettledPayouts(r store.Reader) bool { return store.VersionOf(r) < 5 }

// legacyTakesAnyCreditForReturn reports whether the postings for any credit can end a payout as returned, even if the line
// is only the refund of a charge. That was so before version 4.
func legacyTakesAnyCreditForReturn(ctx *fsm.Context) bool { return ctx.Version < 4 }

// legacyTakesFirstNamedTransaction reports whether a line is matched with the first transaction whose reference it quotes,
// even if that is another payer's. That was so before version 4.
func legacyTakesFirstNamedTransaction(ctx *fsm.Context) bool { return ctx.Version < 4 }

// legacyOmitsRecallTargets reports whether a listed line does not say what it takes back. That was so before version 6.
func legacyOmitsRecallTargets(ctx *fsm.Context) bool { return ctx.Version < 6 }

// legacyKeepsDayOfUndoneBooking reports whether a booked line that waits again keeps its PostedOn. That was so before version 6.
func legacyKeepsDayOfUndoneBooking(ctx *fsm.Context) bool { return ctx.Version < 6 }

// legacyRecordsNoLineSteps reports whether nothing records who has changed the status of a line. That was so before version 6.
func legacyRecordsNoLineSteps(ctx *fsm.Context) bool { return ctx.Version < 6 }

// legacyLacksUnstatedIndex reports whether the transactions that no statement shows yet are not indexed. That was so before
// version 6.
func legacyLacksUnstatedIndex(ctx *fsm.Context) bool { return ctx.Version < 6 }

// legacyRepeatsBookedTransfers reports whether nothing looks for an earlier booking of a transfer between bank accounts. That
// was so before version 6, when a ledger had only one.
func legacyRepeatsBookedTransfers(ctx *fsm.Context) bool { return ctx.Version < 6 }

// legacyDescribesNoBankEntries reports whether the transactions of lines and payouts have no description. That was so before
// version 6.
func legacyDescribesNoBankEntries(r store.Reader) bool { return store.VersionOf(r) < describedVersion }

// noteUndescribedHistory stores where the entries without a description end, when an upgrade brings describedVersion.
func noteUndescribedHistory(ctx *fsm.Context, _ uint32) error {
	if fsm.BeganAt(ctx) < describedVersion && ctx.Version >= describedVersion && !undescribed.Has(ctx, undescribedKey) {
		undescribed.Put(ctx, undescribedHistory{Through: ledger.Size(ctx)})
	}
	return nil
}

// legacyKeepsOtherTextsInResults reports whether the stored result of a command holds the texts of its account, hold or payout.
// That was so before version 7.
func legacyKeepsOtherTextsInResults(ctx *fsm.Context) bool { return ctx.Version < erasableVersion }

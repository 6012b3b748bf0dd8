package hotwallet

import (
	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/store"
)

// legacyHasNoTokenCurrency reports whether a customer's token had no currency of its own. That was so in version 1.
func legacyHasNoTokenCurrency(ctx *fsm.Context) bool { return ctx.Version < 2 }

// legacyIgnoresTokenFees reports whether a transfer was recognized only by its exact amount, although some tokens keep a
// part of it. That was so in version 1.
func legacyIgnoresTokenFees(ctx *fsm.Context) bool { return ctx.Version < 2 }

// legacyLacksCode reports whether a code is newer than the version in force, whose release refused it as unknown.
func legacyLacksCode(ctx *fsm.Context, code Code) bool { return ctx.Version < code.Since() }

// legacyPaysForSuspended reports whether a payout went ahead although the person who had asked for it was suspended. That
// was so in version 1.
func legacyPaysForSuspended(ctx *fsm.Context) bool { return ctx.Version < 2 }

// legacyIgnoresLinkedUsers reports whether a suspension by another API's administrator left the same person's payouts
// approved. That was so before version 3.
func legacyIgnoresLinkedUsers(ctx *fsm.Context) bool { return ctx.Version < 3 }

// legacyBlockedKeepApproval reports whether a payout that screening had blocked got no remark, and kept its approval when it
// was released. That was so before version 4.
func legacyBlockedKeepApproval(ctx *fsm.Context) bool { return ctx.Version < 4 }

// legacyStopsComparingDebits reports whether a payout has been compared with as many debits to its recipient as it was
// before version 6.
func legacyStopsComparingDebits(ctx *fsm.Context, compared int) bool {
	return compared == 100 && ctx.Version < 6
}

// legacyTakesBlocksForTurns reports whether a chain is BNB Smart Chain, and each of its blocks counted as a validator's
// whole turn. That was so before version 6.
func legacyTakesBlocksForTurns(r store.Reader, chainID uint64) bool {
	return (chainID == 56 || chainID == 97) && store.VersionOf(r) < 6
}

// legacyBSCConfirmations is how many blocks made a transaction final while legacyTakesBlocksForTurns.
const legacyBSCConfirmations = 15

// legacyRejectsBeforeReading reports whether a payout could be rejected after a restore before the blockchain had been read,
// although it may have been paid. Before version 7, that was so with COFFER_CHECK_PAYOUTS off.
func legacyRejectsBeforeReading(r store.Reader) bool {
	return settings.WasOff(r, settings.LegacyCheckPayouts)
}

// legacyPaysUnclaimedAlone reports whether one administrator could pay out the tokens of a customer whose users are all
// gone. Before version 7, that was so below guard level 5.
func legacyPaysUnclaimedAlone(r store.Reader) bool { return settings.WasBelowLevel(r, 5) }

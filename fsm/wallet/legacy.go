package wallet

import (
	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/settings"
	"coffer/store"
)

// legacyStopsNothing reports whether Stopped was false for every wallet, so that each command made only its own checks. That
// was so in version 1.
func legacyStopsNothing(r store.Reader) bool { return store.VersionOf(r) < 2 }

// legacyRefusesFacts reports whether an inactive wallet refused even a side that is marked as Fact. That was so in version
// 1.
func legacyRefusesFacts(ctx *fsm.Context) bool { return ctx.Version < 2 }

// legacyStrandsMoney reports whether money stayed in an abandoned wallet without being passed on or listed as unclaimed.
// That was so in version 1.
func legacyStrandsMoney(ctx *fsm.Context) bool { return ctx.Version < 2 }

// legacyReopensAbandoned reports whether unfreezing a deleted user's wallet let others pay into it again. That was so in
// version 1.
func legacyReopensAbandoned(ctx *fsm.Context) bool { return ctx.Version < 2 }

// legacyCountsRefundedPayments reports whether a refunded charge or transfer still counted for its payer's monthly sum. That
// was so in version 1.
func legacyCountsRefundedPayments(ctx *fsm.Context) bool { return ctx.Version < 2 }

// legacyReadsArchivedModule reports whether passOn read the module from the last entry of the waiting money even if that
// entry was archived. That was so before version 3.
func legacyReadsArchivedModule(ctx *fsm.Context) bool { return ctx.Version < 3 }

// legacyReadsRefundFromChain reports whether NotReturned took the facts of a refund from the hash chain, and not from its
// caller. That was so before version 3.
func legacyReadsRefundFromChain(ctx *fsm.Context) bool { return ctx.Version < 3 }

// legacyRefundInChain returns the height of the deposit that a refund gives back, and the refund's amount and currency.
func legacyRefundInChain(ctx *fsm.Context, refund store.ID) (height uint64, amount ledger.Amount, currency string) {
	m, _ := ledger.Find(ctx, string(refund))
	deposit, _ := ledger.Find(ctx, OriginalOf(&m))
	return deposit.Height, ledger.Amount(m.Amount), m.Currency
}

// legacySkipsDeletedOwners reports whether money was listed as unclaimed without a new screening of its deleted owner. That
// was so before version 4.
func legacySkipsDeletedOwners(ctx *fsm.Context) bool { return ctx.Version < 4 }

// LegacyIgnoresFreezeOfUnclaimed reports whether a freeze by staff did not hold unclaimed money. The deletion of the owner
// replaced that freeze with its own, and a frozen wallet could be paid out. Before version 7, that was so below guard level
// 5.
func LegacyIgnoresFreezeOfUnclaimed(r store.Reader) bool { return settings.WasBelowLevel(r, 5) }

// legacyHasNoDefaultCap reports whether an operation without a Cap, such as a payment by virtual card or a donation, could
// exceed the limit of one payment. Before version 7, that was so below guard level 6.
func legacyHasNoDefaultCap(r store.Reader) bool { return settings.WasBelowLevel(r, 6) }

package funds

import (
	"coffer/fsm"
	"coffer/fsm/settings"
	"coffer/store"
)

// legacyMarksNoTwins reports whether a waiting manual entry was not told that another transaction had done what it would do.
// That was so before version 5.
func legacyMarksNoTwins(ctx *fsm.Context) bool { return ctx.Version < 5 }

// legacyCannotWithdrawEntries reports whether the author of a waiting manual entry could not withdraw it. That was so before
// version 5.
func legacyCannotWithdrawEntries(r store.Reader) bool { return store.VersionOf(r) < 5 }

// legacyDoubtsOnlyNewest reports whether a revoked deposit put only those withdrawals in doubt that were among its
// customer's newest 500, pending or posted. That was so before version 6.
func legacyDoubtsOnlyNewest(ctx *fsm.Context) bool { return ctx.Version < 6 }

// legacyApprovesStaleEntries reports whether a manual entry could be approved although its grounds were gone. Before version
// 7, that was so below guard level 5.
func legacyApprovesStaleEntries(r store.Reader) bool { return settings.WasBelowLevel(r, 5) }

// legacyDebitsLineAgain reports whether a statement line could be taken from a customer although a manual debit had already
// taken its money. Before version 7, that was so below guard level 5.
func legacyDebitsLineAgain(r store.Reader) bool { return settings.WasBelowLevel(r, 5) }

// legacyWritesOffAlone reports whether one member of staff could end a debt to customers, by reversing a deposit or by
// marking a payout as paid. Before version 7, that was so below guard level 6.
func legacyWritesOffAlone(r store.Reader) bool { return settings.WasBelowLevel(r, 6) }

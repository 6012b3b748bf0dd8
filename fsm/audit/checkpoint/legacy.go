package checkpoint

import "coffer/fsm"

// legacyOriginHasNoTag reports whether a new origin is only the ledger id and the epoch, so that two restores of one
// backup share it. That was so before version 7.
func legacyOriginHasNoTag(ctx *fsm.Context) bool { return ctx.Version < 7 }

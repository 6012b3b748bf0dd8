package seal

import "coffer/fsm"

// legacySealsOnlyBalances reports whether a seal commits to neither the audit log, nor the owners, nor the bound tables. That
// was so before version 5.
func legacySealsOnlyBalances(ctx *fsm.Context) bool { return ctx.Version < 5 }

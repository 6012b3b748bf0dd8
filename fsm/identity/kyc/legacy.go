package kyc

import "coffer/fsm"

// legacyCannotWithdrawVerification reports whether staff can reject only a pending application, and not a verified one. That
// was so before version 2.
func legacyCannotWithdrawVerification(ctx *fsm.Context) bool { return ctx.Version < 2 }

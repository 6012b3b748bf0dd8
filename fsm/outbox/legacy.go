package outbox

import "coffer/fsm"

// legacyRetriesGoneTargets reports whether a delivery is retried although its target has responded with statusGone. That was
// so before version 2.
func legacyRetriesGoneTargets(ctx *fsm.Context) bool { return ctx.Version < 2 }

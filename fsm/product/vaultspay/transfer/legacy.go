package transfer

import "coffer/fsm"

// legacyHasNoTakeover reports whether an app's treasury could not move the money of a deleted holder to an account of its
// own. That was so in version 1.
func legacyHasNoTakeover(ctx *fsm.Context) bool { return ctx.Version < 2 }

package serial

import "coffer/fsm"

// legacyRepeatsLostNumbers reports whether a counter goes on from its restored value, and so repeats the numbers that the
// lost history has taken. That was so before version 2.
func legacyRepeatsLostNumbers(ctx *fsm.Context) bool { return ctx.Version < 2 }

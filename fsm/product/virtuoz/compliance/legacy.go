package compliance

import "coffer/fsm"

// legacyFreezesNoEvidence reports whether a report was filed without a copy of its evidence. That was so before version 4.
func legacyFreezesNoEvidence(ctx *fsm.Context) bool { return ctx.Version < 4 }

// legacyHasNoDeadlines reports whether a report had no time by which it was due. That was so before version 4.
func legacyHasNoDeadlines(ctx *fsm.Context) bool { return ctx.Version < 4 }

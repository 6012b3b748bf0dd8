package mask

import (
	"coffer/fsm"
	"coffer/fsm/product/aevion/risk"
)

// legacyScoresByRulesOnly reports whether a charge was scored by the rules alone, and stored no inputs for a model. That was
// so before risk.Since.
func legacyScoresByRulesOnly(ctx *fsm.Context) bool { return ctx.Version < risk.Since }

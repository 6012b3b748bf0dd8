package admin

import (
	"testing"

	"coffer/fsm/product/aevion/mask"
	"coffer/fsm/product/aevion/risk"
)

func TestAnExportedChargeSaysWhatDeclinedIt(t *testing.T) {
	verdict := &risk.Verdict{Model: "mdl_1"}
	for want, charge := range map[string]*mask.Charge{
		"":      {Verdict: verdict},
		"model": {Verdict: verdict, Refusal: mask.ErrRisk.Code},
		"funds": {Verdict: verdict, Refusal: mask.ErrNoFunds.Code},
		"rules": {Shadow: verdict, Refusal: mask.ErrRisk.Code},
	} {
		if got := declinedBy(charge); got != want {
			t.Errorf("the cause is %q, want %q", got, want)
		}
	}
}

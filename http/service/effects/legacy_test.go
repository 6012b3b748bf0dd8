package effects_test

import (
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/settings"
	"coffer/http/service/effects"
	"coffer/store"
)

func TestARequestThatSetsARetiredSettingKeepsItsPreview(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 6})
	b.SwitchDualControlOn()
	b.Actor = bank.FirstOperator
	off := settings.Change{Name: settings.LegacyCheckPayouts.Name, Text: "0"}
	_ = fsmtest.Rejects(b.Machine, settings.UpdateSettings, settings.Update{By: "operator", Changes: []settings.Change{off}}, fsm.ErrSecondOperator)
	bank.By(b, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 7})

	var lines []string
	b.Read(func(v *store.View) {
		for _, w := range approval.In(v, "", approval.Waiting, nil) {
			e, _ := approval.EffectsOf(v, w.ID)
			lines = (&effects.Reader{View: v}).Lines(&e)
		}
	})
	if !slices.Contains(lines, "setting COFFER_CHECK_PAYOUTS, value: none → 0") {
		t.Errorf("the preview is %q", lines)
	}
}

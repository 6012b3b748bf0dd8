package auditlog

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/settings"
)

func TestAChangeOfARetiredSettingKeepsItsValueAndHasNoLink(t *testing.T) {
	o := openOffice(t, 6)
	changes := []settings.Change{{Name: settings.LegacyGuardLevel.Name, Text: "4"}, {Name: settings.LegacyCheckPayouts.Name, Text: "0"}}
	bank.By(o.Bank, bank.Root, settings.UpdateSettings, settings.Update{By: "root", Changes: changes})
	bank.By(o.Bank, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 7})

	lines := o.lines(Filter{Act: "settings", Person: "root"}, 10)
	o.Equal(len(lines), 1)
	o.Equal(lines[0].Sentence(), "root set COFFER_GUARD_LEVEL to 4, COFFER_CHECK_PAYOUTS to 0")
	for _, part := range lines[0].Parts {
		if part.Kind == "setting" {
			t.Errorf("the sentence links to %s", part.ID)
		}
	}
	o.Equal(SettingText("COFFER_NEVER_KNOWN", "secret"), "not shown")
}

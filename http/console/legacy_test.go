package console

import (
	"testing"
	"time"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/settings"
	"coffer/http/api"
	"coffer/store"
)

func TestACodeAloneCountsAsTwoFactorsOnlyUntilVersion7(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 6})
	expect := func(counts bool) {
		t.Helper()
		b.Read(func(v *store.View) { b.Equal(legacyCountsCodeAsTwoFactors(v), counts) })
	}
	expect(false)
	b.Set(settings.LegacySSOTwoFactors.Name, "0")
	expect(true)
	bank.By(b, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 7})
	expect(false)
}

func TestTheHistoryOfSettingsShowsARetiredOneWithoutALink(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 6})
	b.Set(settings.LegacyGuardLevel.Name, "4")
	bank.By(b, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 7})
	b.Read(func(view *store.View) {
		v := &Visit{Call: new(api.Call), View: view, zone: time.UTC, console: &Console{}}
		row := v.settingChanges(settings.History(view, 1)).Rows[0]
		if row[0] != "COFFER_GUARD_LEVEL" || row[2] != "4" {
			t.Errorf("the row is %q", row)
		}
	})
}

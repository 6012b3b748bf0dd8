package settings_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/settings"
	"coffer/store"
)

func TestOnlyTheGuardLevelTellsANewLedgerFromOneOfVersion4(t *testing.T) {
	upgraded := ledgerAt(t, 4)
	fsmtest.Must(upgraded, fsm.FinalizeUpgrade, fsm.Upgrade{Version: fsm.NewestVersion})
	fresh := ledgerAt(t, fsm.NewestVersion)
	defaultsIn := func(m *fsmtest.Machine, s *settings.Setting) (both [2]string) {
		m.Read(func(v *store.View) {
			both = [2]string{s.DefaultIn(v, settings.Development), s.DefaultIn(v, settings.Production)}
		})
		return both
	}
	var switches []string
	for _, s := range settings.All() {
		if defaultsIn(upgraded, s) != defaultsIn(fresh, s) {
			switches = append(switches, s.Name)
		}
	}
	fresh.Equal(switches, []string{"COFFER_GUARD_LEVEL"})
}

func TestAnUpgradedLedgerKeepsItsGuardLevel(t *testing.T) {
	for began, want := range map[uint32]int64{4: 4, 5: 5, 6: 6} {
		m := ledgerAt(t, began)
		if began < fsm.NewestVersion {
			fsmtest.Must(m, fsm.FinalizeUpgrade, fsm.Upgrade{Version: fsm.NewestVersion})
		}
		m.Read(func(v *store.View) { m.Equal(settings.GuardLevel.Of(v), want) })
	}
}

func TestGuardLevel6WaitsUntilTheUpgradeIsFinalized(t *testing.T) {
	level := func(text string) settings.Update { return updateOf(settings.GuardLevel.Name, text) }
	m := ledgerAt(t, 5)
	m.Equal([]uint32{level("5").VersionNeeded(), level("6").VersionNeeded()}, []uint32{5, 6})
	// A node of release 0.5 applies this refusal too, and must store the same words.
	refusal := fsmtest.Rejects(m, settings.UpdateSettings, level("7"), settings.ErrInvalid)
	reason, _ := refusal.Detail("reason")
	m.Equal(reason, fsm.Text("reason", "must be between 4 and 5"))

	fsmtest.Must(m, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 6})
	fsmtest.Must(m, settings.UpdateSettings, level("6"))
	m.Read(func(v *store.View) { m.Equal(settings.GuardLevel.Of(v), int64(6)) })
}

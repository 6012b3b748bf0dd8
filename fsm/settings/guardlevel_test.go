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

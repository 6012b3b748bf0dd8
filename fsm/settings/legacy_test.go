package settings_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/settings"
	"coffer/store"
)

// unsafeValues has the value with which each switch turned its check off.
var unsafeValues = map[settings.LegacySwitch]string{
	settings.LegacyPauseExports: "0", settings.LegacyBranchAfterRestore: "0", settings.LegacyRequireAccountKey: "0",
	settings.LegacyDualControlKeys: "0", settings.LegacySSOTwoFactors: "0", settings.LegacyQashCheckEntries: "0",
	settings.LegacyCheckPayouts: "0", settings.LegacyStrictDualControl: "0", settings.LegacyStrictScopes: "0",
	settings.LegacyStrictScreening: "0", settings.LegacyPayoutsWithoutAddress: "1",
}

func finalize(m *fsmtest.Machine) {
	fsmtest.Must(m, fsm.FinalizeUpgrade, fsm.Upgrade{Version: fsm.NewestVersion})
}

func TestNoDefaultDependsOnTheAgeOfALedger(t *testing.T) {
	defaultsOf := func(m *fsmtest.Machine) map[string][2]string {
		all := map[string][2]string{}
		m.Read(func(v *store.View) {
			for _, s := range settings.All() {
				all[s.Name] = [2]string{s.DefaultIn(v, settings.Development), s.DefaultIn(v, settings.Production)}
			}
		})
		return all
	}
	fresh := defaultsOf(ledgerAt(t, fsm.NewestVersion))
	for began := uint32(fsm.FirstVersion); began < fsm.NewestVersion; began++ {
		upgraded := ledgerAt(t, began)
		finalize(upgraded)
		upgraded.Equal(defaultsOf(upgraded), fresh)
	}
}

func TestFinalizingSwitchesEveryCheckOnWhateverIsStored(t *testing.T) {
	m := ledgerAt(t, 6)
	fsmtest.Must(m, settings.UpdateSettings, updateOf(settings.LegacyGuardLevel.Name, "4"))
	for s, unsafe := range unsafeValues {
		fsmtest.Must(m, settings.UpdateSettings, updateOf(s.Name, unsafe))
	}
	expectOff := func(want bool) {
		t.Helper()
		m.Read(func(v *store.View) {
			m.Equal([]bool{settings.WasBelowLevel(v, 5), settings.WasBelowLevel(v, 6)}, []bool{want, want})
			for s := range unsafeValues {
				if settings.WasOff(v, s) != want {
					t.Errorf("at version %d, %s is off: %t", store.VersionOf(v), s.Name, !want)
				}
			}
		})
	}
	expectOff(true)
	finalize(m)
	expectOff(false)
}

func TestTheGuardLevelAndTheSwitchesAreUnknownToday(t *testing.T) {
	m := ledgerAt(t, fsm.NewestVersion)
	changes := map[string]string{settings.LegacyGuardLevel.Name: "4"}
	for s, unsafe := range unsafeValues {
		changes[s.Name] = unsafe
	}
	for name, text := range changes {
		_ = fsmtest.Rejects(m, settings.UpdateSettings, updateOf(name, text), settings.ErrUnknown)
		if _, known := settings.Find(name); known {
			t.Errorf("%s is listed", name)
		}
	}
}

func TestALedgerOfVersion6HasTheGuardLevelAtWhichItBegan(t *testing.T) {
	for began, want := range map[uint32]int64{4: 4, 5: 5, 6: 6} {
		m := ledgerAt(t, began)
		if began < 6 {
			fsmtest.Must(m, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 6})
		}
		m.Read(func(v *store.View) { m.Equal(settings.LegacyGuardLevel.Of(v), want) })
	}
}

func TestVersion5RefusesGuardLevel6InTheWordsOfItsRelease(t *testing.T) {
	m := ledgerAt(t, 5)
	refusal := fsmtest.Rejects(m, settings.UpdateSettings, updateOf(settings.LegacyGuardLevel.Name, "6"), settings.ErrInvalid)
	reason, _ := refusal.Detail("reason")
	m.Equal(reason, fsm.Text("reason", "must be between 4 and 5"))
}

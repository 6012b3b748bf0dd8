package settings_test

import (
	"errors"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/settings"
	"coffer/store"
)

// redeclared lets a test declare more of a setting, and takes that back when the test ends.
// Such a test must not run in parallel.
func redeclared(t *testing.T, s *settings.Setting) {
	before := *s
	t.Cleanup(func() { *s = before })
}

func ledgerAt(t *testing.T, version uint32) *fsmtest.Machine {
	m := fsmtest.New(t, fsmtest.Options{Modules: []fsm.Module{settings.Module()}, Version: version, Unfounded: true})
	m.As(fsm.Actor{Kind: fsm.Operator, ID: "operator"})
	return m
}

func updateOf(name, text string) settings.Update {
	return settings.Update{Changes: []settings.Change{{Name: name, Text: text}}}
}

func TestANewDefaultCountsFromItsVersion(t *testing.T) {
	redeclared(t, settings.MaxTransfer.Setting)
	limit := settings.DefaultSince(2, "14", "30", settings.MaxTransfer)
	upgraded, fresh := ledgerAt(t, 1), ledgerAt(t, 2)
	want := func(m *fsmtest.Machine, values ...any) {
		t.Helper()
		m.Read(func(v *store.View) { m.Equal([]any{limit.Of(v), limit.DefaultWillChange(v)}, values) })
	}
	want(fresh, int64(14), false)
	want(upgraded, int64(100_000), true)
	fsmtest.Must(upgraded, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 2})
	want(upgraded, int64(14), false)
	fsmtest.Must(upgraded, settings.UpdateSettings, updateOf(settings.Mode.Name, settings.Production))
	want(upgraded, int64(30), false)
	fsmtest.Must(upgraded, settings.UpdateSettings, updateOf(limit.Name, "7"))
	want(upgraded, int64(7), false)
}

func TestANewSettingIsNotSetBeforeItsVersion(t *testing.T) {
	redeclared(t, settings.MaxTransfer.Setting)
	limit := settings.Since(2, settings.MaxTransfer)
	m := ledgerAt(t, 1)
	r := fsmtest.Request(m, settings.UpdateSettings, updateOf(limit.Name, "9"))
	if refusal := m.Machine().Premature(&r, 1); !errors.Is(refusal, fsm.ErrNotFinalized) {
		t.Errorf("it may enter the log: %v", refusal)
	}
	// The release before has logged such requests, and has answered them so.
	m.Equal(m.Apply(r)[0].Rejection, settings.ErrUnknown.With(fsm.Text("name", limit.Name)))
	fsmtest.Must(m, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 2})
	fsmtest.Must(m, settings.UpdateSettings, updateOf(limit.Name, "9"))
	m.Read(func(v *store.View) { m.Equal(limit.Of(v), int64(9)) })
}

package settings_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/modules"
	"coffer/fsm/settings"
	"coffer/ledgerchain"
	"coffer/store"
)

// foundedIn returns a machine whose first node has stored its mode and then founded the cluster, as a real one does.
func foundedIn(t *testing.T, mode string, version uint32) *fsmtest.Machine {
	t.Helper()
	m := fsmtest.New(t, fsmtest.Options{Modules: modules.All(), Unfounded: true, Version: version})
	salt, err := ledgerchain.NewSalt([]byte(fsmtest.Secret))
	if err != nil {
		t.Fatal(err)
	}
	m.AsNode(func() {
		fsmtest.Must(m, settings.UpdateSettings, updateOf(settings.Mode.Name, mode))
		fsmtest.Must(m, fsm.Found, fsm.FoundCluster{ID: "test", LedgerID: "ledger.example.com/main", SaltID: salt.ID()})
	})
	m.As(bank.Root)
	return m
}

func TestBooksThatBeganInProductionNeverEnterDevelopment(t *testing.T) {
	m := foundedIn(t, settings.Production, fsm.NewestVersion)
	for _, change := range []settings.Change{set(settings.Mode.Name, settings.Development), reset(settings.Mode.Name)} {
		_ = fsmtest.Rejects(m, settings.UpdateSettings, update(change), settings.ErrInvalid)
		m.AsNode(func() {
			m.Equal(fsmtest.Must(m, settings.UpdateSettings, update(change)), settings.Updated{Kept: []string{settings.Mode.Name}})
		})
	}
	m.Read(func(v *store.View) { m.Equal(settings.Mode.Of(v), settings.Production) })
}

func TestBooksThatVersion6HasSwitchedStillBelongToProduction(t *testing.T) {
	m := foundedIn(t, settings.Production, 6)
	leave := updateOf(settings.Mode.Name, settings.Development)
	fsmtest.Must(m, settings.UpdateSettings, leave)
	m.Read(func(v *store.View) {
		m.Equal(settings.BelongsToProduction(v), true)
		m.Equal(settings.ErrInvalid.Is(settings.CheckProduction(v, leave.Changes...)), true)
	})
	finalize(m)
	fsmtest.Must(m, settings.UpdateSettings, updateOf(settings.Mode.Name, settings.Production))
	_ = fsmtest.Rejects(m, settings.UpdateSettings, leave, settings.ErrInvalid)
}

func TestBooksThatBeganInDevelopmentBelongToProductionWhileTheyAreServed(t *testing.T) {
	m := foundedIn(t, settings.Development, fsm.NewestVersion)
	expect := func(want bool) {
		t.Helper()
		m.Read(func(v *store.View) { m.Equal(settings.BelongsToProduction(v), want) })
	}
	fsmtest.Must(m, settings.UpdateSettings, updateOf(settings.Mode.Name, settings.Production))
	expect(false)
	m.AsNode(func() {
		served := settings.Configuration{Node: m.Actor.ID, Values: []settings.Configured{{Name: settings.Mode.Name, Text: settings.Production}}}
		fsmtest.Must(m, settings.RecordConfiguration, served)
	})
	expect(true)
	fsmtest.Must(m, settings.UpdateSettings, updateOf(settings.Mode.Name, settings.Development))
	expect(false)
}

func TestProductionBecomesASandboxOnlyBeforeItsFirstEntry(t *testing.T) {
	for _, version := range []uint32{6, fsm.NewestVersion} {
		b := bank.New(t, fsmtest.Options{Version: version})
		b.EnterProduction()
		b.AsNode(func() {
			served := settings.Configuration{Node: b.Actor.ID, Values: []settings.Configured{{Name: settings.Mode.Name, Text: settings.Production}}}
			fsmtest.Must(b.Machine, settings.RecordConfiguration, served)
		})
		b.Set(settings.Sandbox.Name, "1")
		b.Set(settings.StubDeposit.Name, "1")
		b.Register("ann@example.org")
		b.Open("KZT", "", 1000)
		b.Set(settings.Sandbox.Name, "0")
		b.As(bank.Root)
		on := updateOf(settings.Sandbox.Name, "1")
		if version == 6 {
			b.Equal(fsmtest.Must(b.Machine, settings.UpdateSettings, on).Count, int64(1))
			continue
		}
		_ = fsmtest.Rejects(b.Machine, settings.UpdateSettings, on, settings.ErrInvalid)
		b.AsNode(func() {
			b.Equal(fsmtest.Must(b.Machine, settings.UpdateSettings, on).Kept, []string{settings.Sandbox.Name})
		})
	}
}

func TestTheChainStaysPublicUntilFinalizing(t *testing.T) {
	m := foundedIn(t, settings.Production, 6)
	m.Read(func(v *store.View) { m.Equal(settings.ChainIsPublic(v), true) })
	finalize(m)
	m.Read(func(v *store.View) { m.Equal(settings.ChainIsPublic(v), false) })
}

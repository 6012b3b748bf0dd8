package admin

import (
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/settings"
	"coffer/store"
)

func TestTheChecklistSaysInOneLineWhatAHigherGuardLevelWouldAdd(t *testing.T) {
	guards := []settings.Guard{{Level: 4, Hole: "an old hole"}, {Level: 5, Hole: "one hole"}, {Level: 6, Hole: "another"}}
	b := bank.New(t, fsmtest.Options{Version: 4})
	isListed := func(v *store.View) bool {
		return slices.ContainsFunc(checklist(v, NodeOverview{}, nil), func(todo Todo) bool { return todo.Name == "guard-level" })
	}
	b.Read(func(v *store.View) {
		b.Equal(guardLevelAdvice(v, guards), "After finalizing the upgrade, set COFFER_GUARD_LEVEL to 6, to switch on 2 more safety checks.")
	})
	bank.By(b, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: fsm.NewestVersion})
	b.Read(func(v *store.View) {
		b.Equal(isListed(v), true)
	})
	b.Set(settings.GuardLevel.Name, "5")
	b.Read(func(v *store.View) {
		b.Equal(guardLevelAdvice(v, guards), "Set COFFER_GUARD_LEVEL to 6, to switch on 1 more safety check.")
		b.Equal(guardLevelAdvice(v, guards[:2]), "Set COFFER_GUARD_LEVEL to 6. In this release, that adds no safety check.")
	})
	b.Set(settings.GuardLevel.Name, "6")
	b.Read(func(v *store.View) { b.Equal(isListed(v), false) })
}

func TestTheChecklistAsksForAHostNameWhileTwoAPIsShareTheLogin(t *testing.T) {
	for name, c := range map[string]struct {
		surfaces, host    string
		hasChainKey, want bool
	}{
		"all APIs are served":   {hasChainKey: true, want: true},
		"both are named":        {surfaces: "aevion,mypayverse", hasChainKey: true, want: true},
		"MyPayVerse has a host": {host: "tokens.bank.example", hasChainKey: true},
		"MyPayVerse has no key": {},
		"MyPayVerse is alone":   {surfaces: "mypayverse", hasChainKey: true},
		"AEVION is alone":       {surfaces: "aevion", hasChainKey: true},
	} {
		t.Run(name, func(t *testing.T) {
			b := bank.New(t, fsmtest.Options{})
			b.Set(settings.Surfaces.Name, c.surfaces)
			if c.host != "" {
				b.Set(settings.MyPayVerseHosts.Name, c.host)
			}
			b.Read(func(v *store.View) {
				list := checklist(v, NodeOverview{HasChainKey: c.hasChainKey}, nil)
				b.Equal(slices.ContainsFunc(list, func(todo Todo) bool { return todo.Name == "mypayverse-host" }), c.want)
			})
		})
	}
}

func TestTheChecklistNamesHowOneEmployeeOfAServedAPICanTakeMoney(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.Set(settings.Surfaces.Name, "ledger,qash")
	holes := func() (texts []string) {
		b.Read(func(v *store.View) {
			for _, todo := range checklist(v, NodeOverview{}, nil) {
				if todo.Name == "one-employee" {
					texts = append(texts, todo.Text)
				}
			}
		})
		return texts
	}
	b.Set(settings.GuardLevel.Name, "5")
	b.Equal(holes(), []string{"Below guard level 6, one member of Qash's staff can issue a key for a partner, and pay out its users' money with that key."})
	b.Set(settings.GuardLevel.Name, "6")
	b.Equal(holes(), []string(nil))
}

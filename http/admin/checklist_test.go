package admin

import (
	"slices"
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/settings"
	"coffer/store"
)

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

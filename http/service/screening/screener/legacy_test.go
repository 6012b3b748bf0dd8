package screener

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/screening"
	"coffer/fsm/settings"
	"coffer/http/service/screening/list"
	"coffer/store"
)

func TestOlderFilesAreRefusedFromVersion7OnWhateverWasSet(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 6})
	refusesOlder := func() (refuses bool) {
		b.Read(func(v *store.View) { refuses = importRulesOf(v, new(list.List), new(screening.Version)).refusesOlder })
		return refuses
	}
	b.Equal(refusesOlder(), true)
	b.Set(settings.LegacyStrictScreening.Name, "0")
	b.Equal(refusesOlder(), false)
	bank.By(b, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 7})
	b.Equal(refusesOlder(), true)
}

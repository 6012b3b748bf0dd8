package screening_test

import (
	"fmt"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/screening"
	"coffer/fsm/settings"
)

func TestWhatOneOperatorTakesFromAListAddsUp(t *testing.T) {
	type step = func(*screening.Version)
	padded := func(v *screening.Version) { v.Entries = 10_000 }
	for name, c := range map[string]struct{ alone, last step }{
		"entries go in two imports":        {func(v *screening.Version) { v.Removed = 3 }, func(v *screening.Version) { v.Removed = 3 }},
		"aliases go in two imports":        {func(v *screening.Version) { v.LostAliases = 5 }, func(v *screening.Version) { v.LostAliases = 1 }},
		"the list is padded, then emptied": {padded, func(v *screening.Version) { v.Removed = 100 }},
		"births change":                    {func(v *screening.Version) { v.Weakened = 3 }, func(v *screening.Version) { v.Narrowed = 3 }},
	} {
		for _, isUpgraded := range []bool{true, false} {
			t.Run(fmt.Sprint(name, ", upgraded ", isUpgraded), func(t *testing.T) {
				b := bank.New(t, fsmtest.Options{Version: 6})
				b.ImportList()
				b.Set(settings.LegacyStrictDualControl.Name, "0")
				if isUpgraded {
					b.FinalizeUpgrade()
				}
				b.SwitchDualControlOn()
				next := func(change step) screening.Import {
					in := b.NextVersion("own", screening.Stop)
					change(&in.Version)
					return in
				}
				bank.By(b, carol, screening.Switch, next(c.alone))
				if isUpgraded {
					_ = refuses(b, carol, screening.Switch, next(c.last), fsm.ErrSecondOperator)
				}
				bank.By(b, dave, screening.Switch, next(c.last))
				b.Equal(bank.By(b, carol, screening.Switch, next(c.alone)).Number, uint64(4)) // The count has begun again.
			})
		}
	}
}

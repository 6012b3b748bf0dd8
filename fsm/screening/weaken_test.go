package screening_test

import (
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
		for _, strict := range []string{"1", "0"} {
			t.Run(name+", strict "+strict, func(t *testing.T) {
				b := bank.New(t, fsmtest.Options{})
				b.ImportList()
				b.Set(settings.LegacyStrictDualControl.Name, strict)
				b.SwitchDualControlOn()
				next := func(change step) screening.Import {
					in := b.NextVersion("own", screening.Stop)
					change(&in.Version)
					return in
				}
				bank.By(b, carol, screening.Switch, next(c.alone))
				if strict == "1" {
					_ = refuses(b, carol, screening.Switch, next(c.last), fsm.ErrSecondOperator)
				}
				bank.By(b, dave, screening.Switch, next(c.last))
				b.Equal(bank.By(b, carol, screening.Switch, next(c.alone)).Number, uint64(4)) // The count has begun again.
			})
		}
	}
}

package sso_test

import (
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/modules"
	"coffer/fsm/settings"
	"coffer/store"
)

// twoFactors is the state of the guard COFFER_OIDC_TWO_FACTORS.
type twoFactors struct{ On, Alarm bool }

func twoFactorsOf(b *bank.Bank) (state twoFactors) {
	b.Read(func(v *store.View) {
		state.On = !settings.WasOff(v, settings.LegacySSOTwoFactors)
		state.Alarm = slices.ContainsFunc(modules.Alarms(v), func(a fsm.Alarm) bool { return a.Node == settings.LegacySSOTwoFactors.Name })
	})
	return state
}

func TestANewLedgerWantsTwoFactorsAndWarnsOnlyIfItUsesSingleSignOn(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.Set(settings.Mode.Name, settings.Production)
	b.Equal(twoFactorsOf(b), twoFactors{On: true})
	b.Set(settings.LegacySSOTwoFactors.Name, "0")
	b.Equal(twoFactorsOf(b), twoFactors{})
	signIn(b, arrival(b, "dana", everywhere...))
	b.Equal(twoFactorsOf(b), twoFactors{Alarm: true})
}

func TestAnUpgradedLedgerHasAnAlarmUntilItWantsTwoFactors(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 2})
	b.Set(settings.Mode.Name, settings.Production)
	signIn(b, arrival(b, "dana", everywhere...))
	b.Equal(twoFactorsOf(b), twoFactors{})
	bank.By(b, fsm.Actor{Kind: fsm.Operator}, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 3})
	b.Equal(twoFactorsOf(b), twoFactors{Alarm: true})
	b.Set(settings.LegacySSOTwoFactors.Name, "1")
	b.Equal(twoFactorsOf(b), twoFactors{On: true})
}

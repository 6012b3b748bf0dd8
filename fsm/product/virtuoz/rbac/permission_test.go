package rbac_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

func TestASecondFactorIsFreshForFiveMinutes(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	abroad, party, judge := b.Admin(), b.Customer("ann"), b.Staff("cora", rbac.Compliance)
	check := func(who fsm.Actor, seconds int64, want error) {
		t.Helper()
		b.Read(func(v *store.View) {
			b.Equal(rbac.DecideDispute.Check(v, who, b.Clock.Add(seconds*store.Second)), want)
		})
	}
	check(judge, 299, nil)
	check(judge, 301, identity.ErrStepUp)
	check(party, 301, nil)
	check(abroad, 0, identity.ErrForbidden)
	b.Advance(10 * store.Minute)
	check(b.LogIn(judge), 0, nil)
	check(judge, 0, identity.ErrStepUp) // each session shows its own
	b.StepUp(judge)
	check(judge, 0, nil)
}

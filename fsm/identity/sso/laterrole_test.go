package sso_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/store"
)

func TestAGroupGivesALaterRoleOnlyOnceTheUpgradeIsFinalized(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 2})
	rolesAfterSignIn := func() (roles []string) {
		in := arrival(b, "dana")
		in.Links = []identity.Link{{Tenant: identity.AEVION, Roles: []string{identity.Auditor, identity.ScreeningOfficer}}}
		who := signIn(b, in)[identity.AEVION]
		b.Read(func(v *store.View) {
			u, _ := identity.Get(v, who.Tenant, store.ID(who.ID))
			roles = identity.RolesOf(v, u)
		})
		return roles
	}
	b.Equal(rolesAfterSignIn(), []string{identity.Auditor})
	bank.By(b, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 3})
	b.Equal(rolesAfterSignIn(), []string{identity.Auditor, identity.ScreeningOfficer})
}

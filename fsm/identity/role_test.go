package identity_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/store"
)

var operator = fsm.Actor{Kind: fsm.Operator, ID: "root", From: "uid 0"}

// operate submits as an operator and stays who it was.
func operate[In any](b *bank.Bank, command fsm.Command[In, identity.Standing], in In) identity.Standing {
	b.Helper()
	before := b.Actor
	b.As(operator)
	done := fsmtest.Must(b.Machine, command, in)
	b.As(before)
	return done
}

func subject(who fsm.Actor) identity.Subject {
	return identity.Subject{Tenant: who.Tenant, User: store.ID(who.ID)}
}

func rolesOf(b *bank.Bank, who fsm.Actor) (roles []string) {
	b.Read(func(v *store.View) {
		u, _ := identity.Get(v, who.Tenant, store.ID(who.ID))
		roles = identity.RolesOf(v, u)
		for _, role := range identity.RoleNames(who.Tenant) {
			b.Equal(identity.Holds(v, who, role), len(roles) == 1 && roles[0] == role)
		}
	})
	return roles
}

func TestAListNamesAdministratorsByTheirProvedAddress(t *testing.T) {
	b := newBank(t)
	admin := b.Register("admin@example.org")
	var none []string
	b.Equal(rolesOf(b, admin), none)
	b.Set("QPAYNET_ADMIN_EMAILS", "xadmin@example.org, admin@example.orgx,,")
	b.Equal(rolesOf(b, admin), none)
	b.Set("QPAYNET_ADMIN_EMAILS", ", admin@example.org ")
	b.Equal(rolesOf(b, admin), []string{identity.MoneyAdmin})
	b.Set("AEVION_REQUIRE_VERIFIED_EMAIL", "1")
	b.Equal(rolesOf(b, admin), none)
	// In production nobody is administrator by being the first to register.
	b.Set("AEVION_REQUIRE_VERIFIED_EMAIL", "0")
	b.Set("AEVION_ADMIN_REQUIRE_MFA", "0")
	b.Set("AEVION_ENV", "production")
	b.Equal(rolesOf(b, admin), none)
	b.Equal(operate(b, identity.VerifyEmail, subject(admin)).Roles, []string{identity.MoneyAdmin})
	b.Equal(rolesOf(b, admin), []string{identity.MoneyAdmin})

	b.Read(func(v *store.View) {
		service, abroad, claims := admin, admin, b.Actor
		service.Kind, abroad.Tenant, claims.ID = fsm.Service, identity.VirtuOZ, "usr_0"
		for _, who := range []fsm.Actor{service, abroad, claims, operator, {}} {
			b.Equal(identity.Holds(v, who, identity.MoneyAdmin), false)
		}
	})
	// Whoever registers the address after its owner has left is somebody else.
	fsmtest.Must(b.Machine, identity.DeleteAccount, identity.Delete{Version: 1})
	b.Equal(rolesOf(b, b.Register("admin@example.org")), none)
}

func TestAGrantedRoleEndsWithTheAccount(t *testing.T) {
	b := newBank(t)
	ann := b.Register("ann@example.org")
	change := identity.RoleChange{Subject: subject(ann), Role: identity.ZTideAdmin}
	for range 2 { // the second time changes nothing
		b.Equal(operate(b, identity.GrantRole, change).Roles, []string{identity.ZTideAdmin})
	}
	b.Equal(rolesOf(b, ann), []string{identity.ZTideAdmin})
	b.Equal(operate(b, identity.RevokeRole, change).Roles, []string(nil))
	b.Equal(actions(b, identity.AuthTrail, ann.ID), []string{"role.revoke", "role.grant", "register"})

	operate(b, identity.GrantRole, change)
	fsmtest.Must(b.Machine, identity.DeleteAccount, identity.Delete{Version: 1})
	var none []string
	b.Equal(rolesOf(b, ann), none)
	b.Equal(rolesOf(b, b.Register("ann@example.org")), none)
	b.As(operator)
	fsmtest.Rejects(b.Machine, identity.GrantRole, change, identity.ErrNoUser)
}

func TestASuspendedUserIsOutUntilResumed(t *testing.T) {
	b := newBank(t)
	ann := b.Register("ann@example.org")
	second := login(b)
	operate(b, identity.GrantRole, identity.RoleChange{Subject: subject(ann), Role: identity.Auditor})
	for range 2 {
		b.Equal(operate(b, identity.SuspendUser, subject(ann)).User.SuspendedAt > 0, true)
	}
	b.Equal([]bool{holds(b, ann), holds(b, second)}, []bool{false, false})
	b.Read(func(v *store.View) { b.Equal(identity.Holds(v, ann, identity.Auditor), false) })
	b.As(fsm.Actor{Tenant: identity.AEVION})
	fsmtest.Rejects(b.Machine, identity.StartSession, identity.Login{User: store.ID(ann.ID), Version: 2}, identity.ErrBadCredentials)
	fsmtest.Rejects(b.Machine, identity.StartSession, identity.Login{User: store.ID(ann.ID), Version: 1}, identity.ErrSuspended)
	fsmtest.Rejects(b.Machine, identity.RegisterUser, identity.Register{Email: "ann@example.org"}, identity.ErrEmailTaken)

	b.Equal(operate(b, identity.ResumeUser, subject(ann)).User.SuspendedAt, store.Time(0))
	b.Equal([]bool{holds(b, ann), holds(b, second)}, []bool{false, false}) // what has ended stays so
	b.As(ann)
	third := login(b)
	b.Equal(holds(b, third), true)
	b.Equal(rolesOf(b, third), []string{identity.Auditor})
	b.Equal(actions(b, identity.AuthTrail, ann.ID), []string{"profile.update", "login", "account.resume", "account.suspend", "role.grant", "login", "register"})
}

func TestUsersOfATenantAreListedNewestFirst(t *testing.T) {
	b := newBank(t)
	b.Register("ann@example.org")
	bob := b.Register("bob@example.org")
	b.As(fsm.Actor{Tenant: identity.VirtuOZ})
	fsmtest.Must(b.Machine, identity.RegisterUser, identity.Register{Email: "eve@example.org"})
	list := func(tenant string) (emails []string) {
		b.Read(func(v *store.View) {
			for _, u := range identity.Users(v, tenant, nil) {
				emails = append(emails, u.Email)
			}
		})
		return emails
	}
	b.Equal(list(identity.AEVION), []string{"bob@example.org", "ann@example.org"})
	b.Equal(list(identity.VirtuOZ), []string{"eve@example.org"})
	b.As(bob)
	fsmtest.Must(b.Machine, identity.DeleteAccount, identity.Delete{Version: 1})
	b.Equal(list(identity.AEVION), []string{"ann@example.org"})
}

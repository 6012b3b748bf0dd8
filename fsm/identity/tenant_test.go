package identity_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/identity"
	"coffer/fsm/identity/kyc"
	"coffer/store"
)

func TestOneAddressIsAnotherUserInEachTenant(t *testing.T) {
	b := newBank(t)
	ann := b.Register("ann@example.org")
	b.As(fsm.Actor{Tenant: identity.VirtuOZ})
	in := fsmtest.Must(b.Machine, identity.RegisterUser, identity.Register{Email: "ann@example.org", Hash: "other"})
	other := fsm.Actor{Kind: fsm.User, Tenant: identity.VirtuOZ, ID: string(in.User.ID), Session: string(in.Session)}
	b.Equal([]bool{holds(b, ann), holds(b, other), other.ID != ann.ID}, []bool{true, true, true})
	b.Equal([]string{credential(b, ann).Hash, credential(b, other).Hash}, []string{"$argon2id$test", "other"})
	b.As(ann)
	fsmtest.Must(b.Machine, identity.DeleteAccount, identity.Delete{Version: 1})
	b.Equal([]bool{holds(b, ann), holds(b, other)}, []bool{false, true})
}

// A session, a password and an id of one tenant open nothing in another.
func TestWhatBelongsToAnotherTenantDoesNotExist(t *testing.T) {
	b := newBank(t)
	ann := b.Register("ann@example.org")
	fsmtest.Must(b.Machine, kyc.SubmitCase, kyc.Submit{FullName: "Ann"})
	abroad := ann
	abroad.Tenant = identity.VirtuOZ
	b.Equal([]bool{holds(b, ann), holds(b, abroad)}, []bool{true, false})
	b.As(fsm.Actor{Tenant: identity.VirtuOZ})
	fsmtest.Rejects(b.Machine, identity.StartSession, identity.Login{User: store.ID(ann.ID), Version: 1}, identity.ErrBadCredentials)
	fsmtest.Must(b.Machine, identity.RecordFailure, identity.Failure{User: store.ID(ann.ID), Action: "login.failed"})
	b.Equal(actions(b, identity.AuthTrail, ann.ID), []string{"profile.update", "register"})
	b.Read(func(v *store.View) {
		_, byID := identity.Get(v, identity.VirtuOZ, store.ID(ann.ID))
		_, byEmail := identity.ByEmail(v, identity.VirtuOZ, "ann@example.org")
		b.Equal([]bool{byID, byEmail}, []bool{false, false})
		b.Equal(kyc.StatusOf(v, identity.VirtuOZ, store.ID(ann.ID)), kyc.None)
		b.Equal(identity.AuditCount(v, identity.VirtuOZ, identity.AuthTrail, store.ID(ann.ID)), uint64(0))
		for range kyc.Submissions(v, identity.VirtuOZ, nil) {
			t.Error("a submission of another tenant is listed")
		}
	})
	b.Equal(len(sessions(b, identity.VirtuOZ, ann.ID)), 0)
}

func TestOperatorsOpenTenants(t *testing.T) {
	b := newBank(t)
	shop := fsm.Actor{Tenant: "shop"}
	b.As(shop)
	fsmtest.Rejects(b.Machine, identity.RegisterUser, identity.Register{Email: "ann@example.org"}, identity.ErrAuthRequired)
	b.As(fsm.Actor{Kind: fsm.Operator, ID: "root"})
	got := fsmtest.Must(b.Machine, identity.CreateTenant, identity.NewTenant{ID: "shop", Name: "Corner Shop"})
	b.Equal(got, identity.Tenant{ID: "shop", Name: "Corner Shop", CreatedAt: b.Clock})
	for _, taken := range []string{"shop", identity.AEVION} {
		fsmtest.Rejects(b.Machine, identity.CreateTenant, identity.NewTenant{ID: taken}, identity.ErrTenantExists)
	}
	b.As(shop)
	b.Equal(fsmtest.Must(b.Machine, identity.RegisterUser, identity.Register{Email: "ann@example.org"}).User.Tenant, "shop")
}

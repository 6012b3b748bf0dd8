package sso_test

import (
	"crypto/sha256"
	"fmt"
	"strings"
	"testing"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/identity/sso"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/wallet"
	"coffer/store"
)

var (
	visitor    = fsm.Actor{Tenant: identity.AEVION}
	everywhere = []string{"aevion:qpaynet-admin", "virtuoz:admin", "mypayverse:admin"}
)

func hash(text string) store.Bytes16 {
	sum := sha256.Sum256([]byte(text))
	return store.Bytes16(sum[:16])
}

func fresh(b *bank.Bank) store.Bytes16 { return hash(fmt.Sprint("token ", len(b.History()))) }

// arrival is a sign-in with a second factor of this moment. Roles are written tenant:role.
func arrival(b *bank.Bank, name string, roles ...string) sso.Arrival {
	in := sso.Arrival{Token: fresh(b), Person: hash(name), Assurance: identity.Assurance{Factor: true, At: b.Clock}}
	for _, tenant := range identity.StaffTenants {
		link := identity.Link{Tenant: tenant, Name: name, Address: name + "@example.org"}
		for _, role := range roles {
			if role, ours := strings.CutPrefix(role, tenant+":"); ours {
				link.Roles = append(link.Roles, role)
			}
		}
		in.Links = append(in.Links, link)
	}
	return in
}

// signIn returns who acts in each tenant that has opened.
func signIn(b *bank.Bank, in sso.Arrival) map[string]fsm.Actor {
	b.Helper()
	actors := map[string]fsm.Actor{}
	for _, o := range bank.By(b, visitor, sso.SignIn, in).Opened {
		actors[o.Tenant] = fsm.Actor{Kind: fsm.User, Tenant: o.Tenant, ID: string(o.User), Session: string(o.Session)}
	}
	return actors
}

func refused(b *bank.Bank, in sso.Arrival, want *fsm.Rejection) {
	b.Helper()
	b.As(visitor)
	_ = fsmtest.Rejects(b.Machine, sso.SignIn, in, want)
}

// live lists the tenants in which the sessions hold.
func live(b *bank.Bank, actors map[string]fsm.Actor) string {
	var tenants []string
	b.Read(func(v *store.View) {
		for _, tenant := range identity.StaffTenants {
			if who, opened := actors[tenant]; opened && identity.AuthorizeAt(v, who, b.Clock) == nil {
				tenants = append(tenants, tenant)
			}
		}
	})
	return strings.Join(tenants, " ")
}

const allThree = "aevion virtuoz mypayverse"

func rolesOf(b *bank.Bank, name string) (roles []string) {
	b.Read(func(v *store.View) {
		for _, u := range identity.PersonOf(hash(name)).Users(v) {
			for _, role := range identity.RolesOf(v, u) {
				roles = append(roles, u.Tenant+":"+role)
			}
		}
	})
	return roles
}

func subject(who fsm.Actor) identity.Subject {
	return identity.Subject{Tenant: who.Tenant, User: store.ID(who.ID)}
}

func requireFactors(b *bank.Bank) {
	for _, name := range []string{"AEVION_ADMIN_REQUIRE_MFA", "VIRTUOZ_STAFF_MFA_REQUIRED", "MYPAYVERSE_REQUIRE_MFA"} {
		b.Set(name, "1")
	}
}

func TestRefusals(t *testing.T) {
	on := func(want *fsm.Rejection, prepare func(*bank.Bank, *sso.Arrival)) bank.Refusal {
		return bank.On(sso.SignIn.Name, want.Code, func(b *bank.Bank) error {
			in := arrival(b, "ann", everywhere...)
			in.Token = hash("the refused one")
			prepare(b, &in)
			return bank.Submit(b, sso.SignIn, in)
		})
	}
	bank.CheckRefusals(t, "sso.", []bank.Refusal{
		on(sso.ErrTokenUsed, func(b *bank.Bank, in *sso.Arrival) { signIn(b, *in) }),
		on(sso.ErrNoRole, func(_ *bank.Bank, in *sso.Arrival) {
			in.Links = []identity.Link{{Tenant: identity.VirtuOZ, Roles: []string{rbac.Customer, identity.OnCall}}}
		}),
		on(identity.ErrSuspended, func(b *bank.Bank, _ *sso.Arrival) {
			b.Suspend(signIn(b, arrival(b, "ann", "virtuoz:editor"))[identity.VirtuOZ], true)
		}),
		on(identity.ErrWeakSession, func(b *bank.Bank, in *sso.Arrival) {
			requireFactors(b)
			in.Assurance.Factor = false
		}),
		bank.On(sso.SignOut.Name, sso.ErrTokenUsed.Code, func(b *bank.Bank) error {
			in := sso.Departure{Token: fresh(b), Person: hash("ann")}
			fsmtest.Must(b.Machine, sso.SignOut, in)
			return bank.Submit(b, sso.SignOut, in)
		}),
	})
}

func TestRolesFollowTheGroupsAtEachSignIn(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	first := signIn(b, arrival(b, "ann", everywhere...))
	b.Equal(rolesOf(b, "ann"), everywhere)

	second := signIn(b, arrival(b, "ann", "aevion:auditor", "aevion:on-call", "virtuoz:operator", "virtuoz:support"))
	b.Equal(rolesOf(b, "ann"), []string{"aevion:auditor", "aevion:on-call", "virtuoz:operator"})
	b.Equal(live(b, first), "aevion virtuoz")
	b.Read(func(v *store.View) {
		operators, _ := store.Collect(member.WithRole(v, rbac.Operator, nil), 2)
		b.Equal(len(operators), 1)
	})

	refused(b, arrival(b, "ann"), sso.ErrNoRole)
	b.Equal(len(rolesOf(b, "ann")), 0)
	b.Equal(live(b, first)+live(b, second), "")

	for tenant, who := range signIn(b, arrival(b, "ann", everywhere...)) {
		b.Equal(who.ID, first[tenant].ID)
		b.Equal(strings.HasPrefix(who.ID, string(identity.PersonOf(hash("ann")))), true)
	}
}

func TestSomebodyWithoutARoleLeavesNoUser(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	refused(b, arrival(b, "eve"), sso.ErrNoRole)
	b.Read(func(v *store.View) { b.Equal(identity.Count(v), int64(0)) })
}

func TestAnAddressLinksNobody(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	customer := b.Register("ann@example.org")
	ann := signIn(b, arrival(b, "ann", "aevion:auditor"))[identity.AEVION]
	b.Read(func(v *store.View) {
		found, _ := identity.ByEmail(v, identity.AEVION, "ann@example.org")
		b.Equal(string(found.ID), customer.ID)
		b.Equal(len(identity.RolesOf(v, found)), 0)
		_, mailed := identity.Recipient(v, store.ID(ann.ID))
		b.Equal(mailed, false)
	})
	b.As(ann)
	_ = fsmtest.Rejects(b.Machine, identity.CreateKey, identity.NewKey{Prefix: "key", Hash: "h"}, identity.ErrForbidden)
	b.As(visitor)
	_ = fsmtest.Rejects(b.Machine, identity.StartSession, identity.Login{User: store.ID(ann.ID)}, identity.ErrBadCredentials)
}

func TestNothingProlongsASession(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	idle, busy := signIn(b, arrival(b, "ann", everywhere...)), signIn(b, arrival(b, "bob", everywhere...))
	for refreshes := range uint64(2) {
		b.Advance(25 * store.Minute)
		bank.By(b, bank.Visitor, member.Refresh, identity.RefreshToken{Session: store.ID(busy[identity.VirtuOZ].Session), Refreshes: refreshes})
	}
	b.Equal(live(b, idle), "aevion mypayverse")
	b.Equal(live(b, busy), allThree)
	b.Advance(11 * store.Minute)
	b.Equal(live(b, idle)+live(b, busy), "")

	b.Set("COFFER_OIDC_SESSION", "5m")
	brief := signIn(b, arrival(b, "ann", everywhere...))
	b.Advance(6 * store.Minute)
	b.Equal(live(b, brief), "")
}

func TestTheProvidersFactorCountsOnEveryAPI(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.Set("VIRTUOZ_STAFF_MFA_REQUIRED", "1")
	bare := arrival(b, "bob", everywhere...)
	bare.Assurance.Factor = false
	bob := signIn(b, bare)
	b.Equal(live(b, bob), "aevion mypayverse")

	requireFactors(b)
	ann := signIn(b, arrival(b, "ann", everywhere...))
	b.Read(func(v *store.View) {
		b.Equal(identity.Holds(v, ann[identity.AEVION], identity.MoneyAdmin), true)
		b.Equal(rbac.ManageUsers.Check(v, ann[identity.VirtuOZ], b.Clock), nil)
		b.Equal(access.Session{}.Check(v, ann[identity.MyPayVerse], b.Clock), nil)
		b.Equal(identity.ErrWeakSession.Is(identity.Permit(v, bob[identity.AEVION], identity.MoneyAdmin)), true)
		b.Equal(identity.ErrWeakSession.Is(access.Session{}.Check(v, bob[identity.MyPayVerse], b.Clock)), true)
	})
}

func TestAStepUpGoesByTheTimeOfAuthentication(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	suspend := member.StatusChange{Order: member.Order{User: b.Join("eve")}, Status: member.Suspended}
	for _, at := range []store.Time{0, b.Clock.Add(-6 * store.Minute), b.Clock.Add(store.Hour)} {
		in := arrival(b, "ann", "virtuoz:compliance")
		in.Assurance.At = at
		b.As(signIn(b, in)[identity.VirtuOZ])
		if at > b.Clock { // a time in the future counts as now
			b.Advance(6 * store.Minute)
		}
		_ = fsmtest.Rejects(b.Machine, member.ChangeStatus, suspend, identity.ErrStepUp)
	}
	bank.By(b, signIn(b, arrival(b, "ann", "virtuoz:compliance"))[identity.VirtuOZ], member.ChangeStatus, suspend)
}

func TestOnePersonIsNeverBothHalvesOfADualControl(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.Register("eve@example.org")
	freeze := approval.Act{Kind: "wallet_frozen", Roles: []string{identity.MoneyAdmin}, Command: wallet.FreezeWallet.Name,
		Payload: store.Encode(&wallet.Freeze{ID: b.Open("KZT", "", 0), Reason: "sealed"})}
	appoint := member.Appointment{Order: member.Order{User: b.Join("eve")}, Role: rbac.Support}
	b.Set("AEVION_FOUR_EYES", "1")
	ann, bob := signIn(b, arrival(b, "ann", everywhere...)), signIn(b, arrival(b, "bob", everywhere...))
	wish := approval.Decide{ID: bank.By(b, ann[identity.AEVION], approval.AskFor, freeze).Wish.ID}
	bank.By(b, ann[identity.VirtuOZ], member.Appoint, appoint)

	renamed := arrival(b, "somebody else", everywhere...)
	renamed.Person = hash("ann")
	again := signIn(b, renamed)
	b.As(again[identity.AEVION])
	_ = fsmtest.Rejects(b.Machine, approval.ApproveWish, wish, identity.ErrSecondPerson)
	b.As(again[identity.VirtuOZ])
	_ = fsmtest.Rejects(b.Machine, member.Appoint, appoint, identity.ErrSecondPerson)
	b.Read(func(v *store.View) {
		b.Equal(identity.ErrSecondPerson.Is(access.Apart(v, again[identity.MyPayVerse], "", store.ID(ann[identity.MyPayVerse].ID))), true)
		for _, u := range identity.PersonOf(hash("ann")).Users(v) {
			b.Equal(u.Name, "somebody else")
		}
	})
	bank.By(b, bob[identity.AEVION], approval.ApproveWish, wish)
	b.Equal(bank.By(b, bob[identity.VirtuOZ], member.Appoint, appoint).Member.Role, rbac.Support)
}

func TestASuspensionHoldsOnEveryAPI(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	ann := signIn(b, arrival(b, "ann", everywhere...))
	bank.By(b, bank.Root, identity.SuspendUser, subject(ann[identity.MyPayVerse]))
	b.Equal(live(b, ann), "")

	resume := member.StatusChange{Order: member.Order{User: store.ID(ann[identity.VirtuOZ].ID)}, Status: member.Active}
	bank.By(b, b.Staff("ada", rbac.Admin), member.ChangeStatus, resume)
	refused(b, arrival(b, "ann", "virtuoz:admin"), identity.ErrSuspended)

	bank.By(b, bank.Root, identity.ResumeUser, subject(ann[identity.AEVION]))
	b.Equal(live(b, signIn(b, arrival(b, "ann", everywhere...))), allThree)
}

func TestAnAdministratorEndsTheirOwnSuspension(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	ann, ada := signIn(b, arrival(b, "ann", everywhere...)), b.Staff("ada", rbac.Admin)
	order := member.Order{User: store.ID(ann[identity.VirtuOZ].ID)}
	bank.By(b, ada, member.ChangeStatus, member.StatusChange{Order: order, Status: member.Suspended})
	b.Equal(live(b, ann), "")
	refused(b, arrival(b, "ann", "aevion:auditor"), identity.ErrSuspended)
	bank.By(b, ada, member.ChangeStatus, member.StatusChange{Order: order, Status: member.Active})
	b.Equal(live(b, signIn(b, arrival(b, "ann", everywhere...))), allThree)
}

func TestVirtuOZGivesNoRoleAndReopensNoAccount(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	order := member.Order{User: store.ID(signIn(b, arrival(b, "ann", "virtuoz:support"))[identity.VirtuOZ].ID)}
	b.Staff("ada", rbac.Admin)
	_ = fsmtest.Rejects(b.Machine, member.Appoint, member.Appointment{Order: order, Role: rbac.Admin}, member.ErrState)
	fsmtest.Must(b.Machine, member.ChangeStatus, member.StatusChange{Order: order, Status: member.Closed})
	b.Equal(live(b, signIn(b, arrival(b, "ann", everywhere...))), "aevion mypayverse")
}

func TestALogoutEndsTheSessionsThatItNames(t *testing.T) {
	for name, c := range map[string]struct {
		order sso.Departure
		left  [4]bool // at the desk, on the phone, without a sid, and Bob's
	}{
		"a session":            {sso.Departure{Visit: hash("desk")}, [4]bool{false, true, true, true}},
		"a person's session":   {sso.Departure{Visit: hash("desk"), Person: hash("ann")}, [4]bool{false, true, false, true}},
		"a person":             {sso.Departure{Person: hash("ann")}, [4]bool{false, false, false, true}},
		"somebody not known":   {sso.Departure{Person: hash("eve"), Visit: hash("elsewhere")}, [4]bool{true, true, true, true}},
		"neither, by a defect": {sso.Departure{}, [4]bool{true, true, true, true}},
	} {
		t.Run(name, func(t *testing.T) {
			b := bank.New(t, fsmtest.Options{Unchecked: true})
			var sessions []map[string]fsm.Actor
			for i, visit := range []store.Bytes16{hash("desk"), hash("phone"), {}, {}} {
				in := arrival(b, []string{"ann", "bob"}[i/3], everywhere...)
				in.Visit = visit
				sessions = append(sessions, signIn(b, in))
			}
			bank.By(b, visitor, sso.SignOut, c.order)
			for i, actors := range sessions {
				b.Equal(live(b, actors), map[bool]string{true: allThree}[c.left[i]])
			}
		})
	}
}

func TestATokenIsKeptWhileItsSessionsLast(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	b.Set("COFFER_OIDC_SESSION", "3h")
	in := arrival(b, "ann", "aevion:auditor")
	signIn(b, in)
	b.Advance(2 * store.Hour)
	signIn(b, arrival(b, "bob", "aevion:auditor"))
	refused(b, in, sso.ErrTokenUsed)
	b.Advance(2 * store.Hour)
	signIn(b, arrival(b, "bob", "aevion:auditor"))
	b.Equal(live(b, signIn(b, in)), "aevion") // it is forgotten, and the HTTP layer refuses one so old
}

func TestSingleSignOnBeginsWhenTheUpgradeIsFinalized(t *testing.T) {
	b := bank.New(t, fsmtest.Options{Version: 1})
	ada := b.Staff("ada", rbac.Admin)
	b.Set("VIRTUOZ_STAFF_MFA_REQUIRED", "1")
	b.As(visitor)
	if r, _ := fsm.AsRejection(bank.Submit(b, sso.SignIn, arrival(b, "ann", everywhere...))); r == nil || r.Code != fsm.ErrNotFinalized.Code {
		t.Fatalf("got %v", r)
	}
	bank.By(b, bank.Root, fsm.FinalizeUpgrade, fsm.Upgrade{Version: 2})
	b.Equal(live(b, signIn(b, arrival(b, "ann", everywhere...))), allThree)
	b.Read(func(v *store.View) { b.Equal(rbac.ManageUsers.Check(v, ada, b.Clock), nil) })
}

package member_test

import (
	"slices"
	"testing"

	"coffer/fsm"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/store"
)

func asSupport(o member.Order) member.Appointment {
	return member.Appointment{Order: o, Role: rbac.Support}
}

func closing(o member.Order) member.StatusChange {
	return member.StatusChange{Order: o, Status: member.Closed}
}

// refusalsOf are those that all orders share. Each is prepared while an administrator acts.
func refusalsOf[In, Out any](c fsm.Command[In, Out], input func(member.Order) In) []bank.Refusal {
	on := func(with *fsm.Rejection, prepare func(*bank.Bank, *member.Order)) bank.Refusal {
		return refusedTo(c, with, func(b *bank.Bank) In {
			o := member.Order{User: store.ID(b.Actor.ID)}
			b.Staff("ada", rbac.Admin)
			prepare(b, &o)
			return input(o)
		})
	}
	return []bank.Refusal{
		on(identity.ErrForbidden, func(b *bank.Bank, o *member.Order) { o.User = store.ID(b.Actor.ID) }),
		on(identity.ErrNoUser, func(_ *bank.Bank, o *member.Order) { o.User = "usr_0" }),
		on(member.ErrState, func(b *bank.Bank, o *member.Order) { fsmtest.Must(b.Machine, member.ChangeStatus, closing(*o)) }),
		on(identity.ErrStepUp, func(b *bank.Bank, _ *member.Order) { b.Advance(rbac.Fresh + store.Minute) }),
		on(identity.ErrWeakSession, func(b *bank.Bank, _ *member.Order) {
			bare := b.Join("bob")
			fsmtest.Must(b.Machine, member.Appoint, member.Appointment{Order: member.Order{User: bare}, Role: rbac.Admin})
			b.Set("VIRTUOZ_STAFF_MFA_REQUIRED", "true")
			b.LogIn(fsm.Actor{ID: string(bare)})
		}),
	}
}

var orderRefusals = slices.Concat(
	refusalsOf(member.Appoint, asSupport), refusalsOf(member.ChangeStatus, closing),
	refusalsOf(member.RemoveFactor, func(o member.Order) member.Order { return o }),
	[]bank.Refusal{refusedTo(member.Appoint, identity.ErrSecondPerson, func(b *bank.Bank) member.Appointment {
		in := asSupport(member.Order{User: store.ID(b.Actor.ID)})
		b.Staff("ada", rbac.Admin)
		bank.By(b, b.Staff("abe", rbac.Admin), member.Appoint, in)
		return in
	})},
)

func TestANominationCountsOnlyWhileItsAskerIsAnAdministrator(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	in := asSupport(member.Order{User: b.Join("ann")})
	ada, abe, amy := b.Staff("ada", rbac.Admin), b.Staff("abe", rbac.Admin), b.Staff("amy", rbac.Admin)
	b.Equal(bank.By(b, ada, member.Appoint, in).Member.Role, rbac.Customer)
	bank.By(b, abe, member.ChangeStatus, member.StatusChange{Order: member.Order{User: store.ID(ada.ID)}, Status: member.Suspended})
	b.Equal(bank.By(b, abe, member.Appoint, in).Member.Role, rbac.Customer)
	b.Equal(bank.By(b, amy, member.Appoint, in).Member.Role, rbac.Support)
}

func TestAFactorRemovedByStaffBarsMoneyForADay(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	ann := store.ID(b.Customer("ann").ID)
	got := bank.By(b, b.Staff("cleo", rbac.Compliance), member.RemoveFactor, member.Order{User: ann})
	b.Equal(got.MFA, false)
	b.Equal(int64(got.BarredUntil-got.User.CreatedAt)/store.Hour, int64(24))
}

func TestKYCDataIsNotErasedBeforeFiveYears(t *testing.T) {
	b := bank.New(t, fsmtest.Options{})
	ann := b.Customer("ann")
	bank.By(b, ann, compliance.SubmitKYC, b.Application(ann, "P1"))
	ada := b.Staff("ada", rbac.Admin)
	erasure := member.StatusChange{Order: member.Order{User: store.ID(ann.ID)}, Status: member.Erased}
	fsmtest.Must(b.Machine, member.ChangeStatus, closing(erasure.Order))
	b.Advance(5 * 364 * store.Day)
	b.LogIn(ada)
	fsmtest.Rejects(b.Machine, member.ChangeStatus, erasure, member.ErrState)
	b.Advance(10 * store.Day)
	b.LogIn(ada)
	b.Equal(fsmtest.Must(b.Machine, member.ChangeStatus, erasure).Status, member.Erased)
	b.Read(func(v *store.View) {
		_, kept := identity.DataKeyOf(v, erasure.Order.User)
		b.Equal(kept, false)
		b.Equal(len(member.Replay(v, erasure.Order.User).Differences), 0)
	})
}

func TestWhoOustsTheOtherAdministratorGivesNoRoleAloneForADay(t *testing.T) {
	for name, oust := range map[string]func(*bank.Bank, member.Order){
		"suspended": func(b *bank.Bank, o member.Order) {
			fsmtest.Must(b.Machine, member.ChangeStatus, member.StatusChange{Order: o, Status: member.Suspended})
		},
		"demoted": func(b *bank.Bank, o member.Order) { fsmtest.Must(b.Machine, member.Appoint, asSupport(o)) },
	} {
		t.Run(name, func(t *testing.T) {
			b := bank.New(t, fsmtest.Options{})
			puppet := asSupport(member.Order{User: b.Join("ann")})
			ada, abe := b.Staff("ada", rbac.Admin), b.Staff("abe", rbac.Admin)
			oust(b, member.Order{User: store.ID(ada.ID)})
			b.Equal(bank.By(b, abe, member.Appoint, puppet).Member.Role, rbac.Customer)
			b.Advance(store.Day + store.Minute)
			b.Equal(bank.By(b, b.LogIn(abe), member.Appoint, puppet).Member.Role, rbac.Support)
		})
	}
}

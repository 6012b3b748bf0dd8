package hotwallet_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/identity/sso"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/fsm/screening"
	"coffer/store"
)

func TestAnUnsignedPayoutOfASuspendedPersonWaitsForANewApproval(t *testing.T) {
	s := newShop(t)
	eve, ann := s.Verified("eve"), s.Verified("ann")
	hers, other := bank.By(s.Bank, eve, pay, order("5")).ID, bank.By(s.Bank, ann, pay, order("6")).ID
	toSign := func() (ids []store.ID) {
		s.Read(func(v *store.View) {
			for _, t := range hotwallet.Unsigned(v, customer) {
				ids = append(ids, t.ID)
			}
		})
		return ids
	}
	s.Equal(toSign(), []store.ID{hers, other})

	s.Suspend(eve, true)
	s.Equal([]any{toSign(), s.get(hers).State, s.get(hers).Remark}, []any{[]store.ID{other}, custody.Requested, "The person who asked for it was suspended"})
	s.As(ann)
	refused(s, decide, hotwallet.Decision{ID: hers, Approve: true}, identity.ErrSuspended)
	s.Suspend(eve, false)
	s.Equal(must(s, decide, hotwallet.Decision{ID: hers, Approve: true}).State, custody.Approved)
}

func TestASuspensionInAEVIONTakesTheApprovalFromAPayoutOfTheSamePerson(t *testing.T) {
	s := newShop(t)
	arrival := sso.Arrival{Token: store.Bytes16{1}, Person: store.Bytes16{2}, Links: []identity.Link{
		{Tenant: identity.AEVION, Roles: []string{identity.MoneyAdmin}}, {Tenant: identity.MyPayVerse, Roles: []string{identity.Admin}},
	}}
	opened := bank.By(s.Bank, fsm.Actor{Tenant: identity.AEVION}, sso.SignIn, arrival).Opened
	atAEVION, here := opened[0], opened[1]
	asker := fsm.Actor{Kind: fsm.User, Tenant: here.Tenant, ID: string(here.User), Session: string(here.Session)}
	id := bank.By(s.Bank, asker, pay, order("5")).ID
	s.Equal(s.get(id).State, custody.Approved)

	bank.By(s.Bank, s.Admin(), identity.JudgeUser, identity.Verdict{User: atAEVION.User, Suspend: true})
	s.Equal(s.get(id).State, custody.Requested)
}

func TestASuspensionTakesTheApprovalFromABlockedPayoutToo(t *testing.T) {
	s := screenedShop(t)
	eve := s.Verified("eve")
	id := bank.By(s.Bank, eve, pay, order("5")).ID
	s.Stop(s.get(id).Ref())
	s.Decide(id, screening.Block)
	s.Suspend(eve, true)
	s.hasBlocked("5")

	s.Decide(id, screening.Release)
	s.Equal(s.get(id).State, custody.Requested)
	s.holds("1000", "0")
}

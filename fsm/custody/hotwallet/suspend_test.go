package hotwallet_test

import (
	"testing"

	"coffer/fsm/custody"
	"coffer/fsm/custody/hotwallet"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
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

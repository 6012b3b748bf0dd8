package custody_test

import (
	"testing"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/wallet"
	"coffer/store"
)

func subjectOf(who fsm.Actor) identity.Subject {
	return identity.Subject{Tenant: who.Tenant, User: store.ID(who.ID)}
}

// unclaimed is a small order out of ann's bitcoin wallet.
func (d *desk) unclaimed() custody.Order {
	o := order(1000)
	d.Read(func(v *store.View) {
		for _, w := range wallet.ByOwner(v, store.ID(d.ann.ID), nil) {
			if w.Currency == "BTC" {
				o.Unclaimed = w.ID
			}
		}
	})
	return o
}

func TestUnclaimedCoinsTakeAnOperatorInGoodStandingAndAnotherPerson(t *testing.T) {
	d := open(bank.New(t, fsmtest.Options{}))
	bank.By(d.Bank, bank.Root, identity.SuspendUser, subjectOf(d.ann))
	for _, who := range []fsm.Actor{d.Customer("bob"), d.officer} {
		d.As(who)
		_ = fsmtest.Rejects(d.Machine, custody.Request, d.unclaimed(), identity.ErrForbidden)
	}
	d.As(d.operator)
	w := fsmtest.Must(d.Machine, custody.Request, d.unclaimed())
	_ = fsmtest.Rejects(d.Machine, custody.Sign, signature(w), identity.ErrSecondPerson)

	bank.By(d.Bank, bank.Root, identity.SuspendUser, subjectOf(d.operator))
	d.As(d.officer)
	_ = fsmtest.Rejects(d.Machine, custody.Sign, signature(w), member.ErrState)
}

func TestScreeningOfTheOwnerStopsUnclaimedCoins(t *testing.T) {
	d := open(bank.New(t, fsmtest.Options{}))
	bank.By(d.Bank, bank.Root, identity.SuspendUser, subjectOf(d.ann))
	d.Stop(bank.CustomerRef(d.ann))
	d.As(d.operator)
	_ = fsmtest.Rejects(d.Machine, custody.Request, d.unclaimed(), wallet.ErrInactive)
}

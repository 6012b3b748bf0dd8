// Package treasury is what people and keys ask of the hot wallet of a customer. Each command
// asks package access who may, and package hotwallet moves the money.
package treasury

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name:   "treasury",
		Tables: fsm.Tables{Unbound: []store.Shape{profiles}},
		Commands: []fsm.Handler{
			fsm.Handle(Create, create), fsm.Handle(Configure, configure),
			fsm.Handle(Provision, provision), fsm.Handle(Sweep, sweep), fsm.Handle(Rotate, rotate),
			fsm.Handle(Pay, pay), fsm.Handle(Decide, decide), fsm.Handle(Cancel, cancel), fsm.Handle(SpeedUp, speedUp),
		},
		Invariants: []fsm.Invariant{{Name: "customers are tenants with hot wallets", Check: customersWhole}},
	}
}

func customersWhole(v *store.View) error {
	for _, p := range profiles.Scan(v, store.All{}, nil) {
		t, tenant := identity.Partner(v, identity.MyPayVerse, p.ID)
		if _, wallet := hotwallet.CustomerOf(v, string(p.ID)); !tenant || !wallet || t.Name != p.Name {
			return fmt.Errorf("customer %s: tenant %v, of the same name %v, hot wallet %v", p.ID, tenant, t.Name == p.Name, wallet)
		}
	}
	return nil
}

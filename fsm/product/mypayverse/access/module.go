// Package access says who may do what in a customer of MyPayVerse. A customer is a tenant:
// its keys are its own, its people are users of the platform who have a role in it.
package access

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name: "access",
		Tables: fsm.Tables{
			Bound:   []store.Shape{grants},
			Unbound: []store.Shape{proposed, sponsors},
		},
		Commands: []fsm.Handler{
			fsm.Handle(GrantAccess, grant), fsm.Handle(RevokeAccess, revoke), fsm.Handle(ReplaceKey, replaceKey), fsm.Handle(ClaimAccount, claimAccount),
		},
		Listens:    []fsm.Listener{fsm.ChecksSwitchedOn.Listen(markSeenKeys), fsm.StateRestored.Listen(endGrantsOfIssuedKeys)},
		Invariants: []fsm.Invariant{{Name: "roles in customers belong to people or to their own keys", Check: grantsHeld}},
	}
}

func grantsHeld(v *store.View) error {
	for _, g := range grants.Scan(v, store.All{}, nil) {
		_, customer := identity.Partner(v, identity.MyPayVerse, g.Customer)
		_, person := identity.Get(v, identity.MyPayVerse, g.Holder)
		key := identity.TenantOfKey(v, g.Holder) == string(g.Customer) && g.Role != Owner
		if !customer || !person && !key || !g.Role.May(Read) {
			return fmt.Errorf("%s is %q in %s: customer %v, person %v, key %v", g.Holder, g.Role, g.Customer, customer, person, key)
		}
	}
	return nil
}

package holder

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name: "holder",
		Tables: fsm.Tables{
			Bound:   []store.Shape{holders},
			Unbound: []store.Shape{profiles},
		},
		Commands: []fsm.Handler{
			fsm.Handle(Register, register), fsm.Handle(Update, update), fsm.Handle(Delete, remove),
			fsm.Handle(StatePersonal, statePersonal), fsm.Handle(StateAddress, stateAddress),
			fsm.Handle(HandIn, handIn), fsm.Handle(Decide, decide), fsm.Handle(ViewFile, viewFile),
		},
		Listens:    []fsm.Listener{identity.Erased.Listen(userErased)},
		Invariants: []fsm.Invariant{{Name: "holders are users of their apps", Check: holdersAreUsers}},
	}
}

func holdersAreUsers(v *store.View) error {
	for _, h := range holders.Scan(v, store.All{}, nil) {
		if u, known := identity.Get(v, h.Tenant, h.User); !known || u.DeletedAt != h.DeletedAt {
			return fmt.Errorf("holder %d is deleted at %d; its user: known %v, deleted at %d", h.Number, h.DeletedAt, known, u.DeletedAt)
		}
	}
	return nil
}

package approval

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name:   "approval",
		Tables: fsm.Tables{Bound: []store.Shape{wishes}, Unbound: []store.Shape{cards}},
		Commands: []fsm.Handler{
			fsm.Handle(AskFor, askFor), fsm.Handle(ApproveWish, approve), fsm.Handle(RejectWish, reject), fsm.Handle(ExpireWishes, expire),
			fsm.Handle(ApproveDanger, approve), fsm.Handle(RejectDanger, reject), fsm.Handle(PrepareAlone, prepareAlone),
			fsm.Handle(WithdrawWish, withdraw), fsm.Handle(RenewWish, renew),
		},
		Listens:    []fsm.Listener{identity.AccountDeleted.Listen(askerDeleted), fsm.Dangerous.Listen(secondPerson)},
		Invariants: []fsm.Invariant{{Name: "decisions name who has made them", Check: decisionsWhole}},
	}
}

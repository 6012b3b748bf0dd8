package settlement

import (
	"coffer/fsm"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name:       "settlement",
		Tables:     fsm.Tables{Bound: []store.Shape{creditLimits, deposits}},
		Commands:   []fsm.Handler{fsm.Handle(DepositFunds, deposit), fsm.Handle(ReverseDeposit, reverse)},
		Invariants: []fsm.Invariant{{Name: "statements add up to settlement balances", Check: statementsAddUp}},
	}
}

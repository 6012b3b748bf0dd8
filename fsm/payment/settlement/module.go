package settlement

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name:       "settlement",
		Tables:     fsm.Tables{Bound: []store.Shape{creditLimits, deposits}},
		Commands:   []fsm.Handler{fsm.Handle(DepositFunds, deposit), fsm.Handle(ReverseDeposit, reverse)},
		Listens:    []fsm.Listener{identity.IssuingFirstKey.Listen(guardFirstKey)},
		Invariants: []fsm.Invariant{{Name: "statements add up to settlement balances", Check: statementsAddUp}},
	}
}

// guardFirstKey asks for an approver of a partner's first key if the partner has had money or a credit limit.
func guardFirstKey(ctx *fsm.Context, wanted identity.WantedKey) error {
	balances, _ := store.Collect(creditLimits.Scan(ctx, store.Text(wanted.Partner), nil), 1)
	if len(balances) == 0 {
		return nil
	}
	return identity.RequireKeyApproval(ctx, wanted)
}

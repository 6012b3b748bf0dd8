package mask

import (
	"coffer/fsm"
	"coffer/fsm/wallet"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name: "card",
		Tables: fsm.Tables{
			Bound:   []store.Shape{cards},
			Unbound: []store.Shape{usages, charges, refundeds, references, stats, reports},
		},
		Commands: []fsm.Handler{
			fsm.Handle(IssueCard, issue), fsm.Handle(RevokeCard, revoke), fsm.Handle(RenewCard, renew),
			fsm.Handle(ChargeCard, charge), fsm.Handle(RefundCharge, refund),
			fsm.Handle(ReportCharge, report), fsm.Handle(DismissReport, dismissReport),
		},
		Listens: []fsm.Listener{wallet.Returned.Listen(returned)},
		Invariants: []fsm.Invariant{
			{Name: "cards and their charges are counted", Check: statsAddUp},
			{Name: "no card has paid more than its limits", Check: limitsHold},
		},
	}
}

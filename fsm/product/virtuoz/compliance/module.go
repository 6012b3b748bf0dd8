// Package compliance is the work of compliance officers: KYC decisions, reports to
// authorities, and Travel Rule exchanges. Reports and exchanges are the institution's own
// records: they are encrypted under the appliance's key, and outlast the people they name.
package compliance

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/product/virtuoz/history"
	"coffer/fsm/regulatory"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name:   "compliance",
		Tables: fsm.Tables{Unbound: []store.Shape{transfers}},
		Commands: []fsm.Handler{
			fsm.Handle(SubmitKYC, submitKYC), fsm.Handle(DecideKYC, decideKYC), fsm.Handle(ViewKYC, viewKYC),
			fsm.Handle(AddReport, addReport), fsm.Handle(ExportReport, exportReport), fsm.Handle(SaveTransfer, saveTransfer),
		},
		Listens: []fsm.Listener{kyc.Stepped.Listen(recordStep), custody.Travelling.Listen(travelling), regulatory.Freezing.Listen(freeze),
			fsm.ChecksSwitchedOn.Listen(governLate)},
		Invariants: []fsm.Invariant{
			{Name: "Travel Rule transfers are complete, with an event for each version", Check: transfersRecorded},
		},
	}
}

func transfersRecorded(v *store.View) error {
	for _, t := range transfers.Scan(v, store.All{}, nil) {
		if events := history.TrailOf(v, t.ID).Count; events != t.Version || t.lacks() != "" {
			return fmt.Errorf("transfer %s has version %d after %d events, and lacks %q", t.ID, t.Version, events, t.lacks())
		}
	}
	return nil
}

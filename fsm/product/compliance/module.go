// Package compliance is the work of compliance officers: KYC decisions, reports to
// authorities, and Travel Rule exchanges. Reports and exchanges are the institution's own
// records: they are encrypted under the appliance's key, and outlast the people they name.
package compliance

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/custody"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/outbox/history"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name:   "compliance",
		Tables: []store.Shape{reports, transfers},
		Commands: []fsm.Handler{
			fsm.Handle(SubmitKYC, submitKYC), fsm.Handle(DecideKYC, decideKYC), fsm.Handle(ViewKYC, viewKYC),
			fsm.Handle(AddReport, addReport), fsm.Handle(SaveTransfer, saveTransfer),
		},
		Listens: []fsm.Listener{kyc.Stepped.Listen(recordStep), custody.Travelling.Listen(travelling)},
		Invariants: []fsm.Invariant{
			{Name: "superseded reports and their successors name each other", Check: reportsLinked},
			{Name: "Travel Rule transfers are complete, with an event for each version", Check: transfersRecorded},
		},
	}
}

func reportsLinked(v *store.View) error {
	for _, r := range reports.Scan(v, store.All{}, nil) {
		if next, _ := reports.Get(v, r.SupersededBy); (r.Status == Superseded) != (next.Filing.Supersedes == r.ID) {
			return fmt.Errorf("report %s is %s with the successor %q", r.ID, r.Status, r.SupersededBy)
		}
		if former, _ := reports.Get(v, r.Filing.Supersedes); r.Filing.Supersedes != "" && former.SupersededBy != r.ID {
			return fmt.Errorf("report %s supersedes %s, which does not say so", r.ID, r.Filing.Supersedes)
		}
	}
	return nil
}

func transfersRecorded(v *store.View) error {
	for _, t := range transfers.Scan(v, store.All{}, nil) {
		if events := history.TrailOf(v, t.ID).Count; events != t.Version || t.lacks() != "" {
			return fmt.Errorf("transfer %s has version %d after %d events, and lacks %q", t.ID, t.Version, events, t.lacks())
		}
	}
	return nil
}

// Package screening stores sanctions lists, the results of checks against them, and the cases that hits open. Screening is
// off until the first list is imported. From then on it can stop money on all APIs.
//
// The state machine cannot match names, because they are encrypted. So a command that brings a new name only marks its
// [Subject] as due for a check, and no money leaves for a subject that is due. The leader matches the name and records a
// [Check], and the client's request waits for that. This design fails safe: money is also stopped for a command that knows
// nothing of screening, and a node that cannot match names never reports a subject as clear.
//
// The newest versions of all lists together are called a set. Sets are numbered, see [State]. A [Round] screens all
// customers again, each day and after a list has changed.
//
// This package does not move money by itself. The domains that move money call [Stops] and [Holds], and listen to
// [Changed].
package screening

import (
	"fmt"

	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/identity"
	"coffer/store"
)

// Since is the state-machine version that adds screening.
const Since = 3

// Module returns the tables, commands, listeners and invariants of screening, for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name:   "screening",
		Tables: fsm.Tables{Unbound: []store.Shape{states, lists, versions, chunks, subjects, cases, clearances, records, ruleSets, monitors, notices}},
		Commands: []fsm.Handler{
			fsm.Handle(AddChunk, addChunk), fsm.Handle(Switch, switchList), fsm.Handle(RecordChecks, recordChecks),
			fsm.Handle(Decide, decide), fsm.Handle(FileReport, fileReport), fsm.Handle(SetRules, setRules), fsm.Handle(RecordAlerts, recordAlerts),
		},
		Listens:    []fsm.Listener{identity.Named.Listen(customerNamed), identity.PartnerNamed.Listen(partnerNamed), approval.Opening.Listen(hideOwn), fsm.Finalized.Listen(narrowClearances)},
		Invariants: []fsm.Invariant{{Name: "a subject that is not clear has a case that says so", Check: standingsHaveCases}},
	}
}

func standingsHaveCases(v *store.View) error {
	for _, s := range subjects.Scan(v, store.All{}, nil) {
		c, _ := cases.Get(v, s.Case)
		if s.Standing != c.standing() {
			return fmt.Errorf("%s is %q, and its case %q is %s", s.Ref.ID, s.Standing, c.ID, c.Status)
		}
	}
	return nil
}

// Package screening keeps sanctions lists, what was checked against them, and the cases that follow. It
// is off until the first list is imported, and then stops money on all APIs.
//
// Applying cannot match a name, because names are encrypted. So a command that brings a name only marks
// its [Subject] as due, and nothing leaves for a subject that is due. The leader matches it and records
// a [Check], for which the request waits. A command that knows nothing of screening is therefore stopped
// as well, and a node that cannot match never answers "clear".
//
// This package moves no money. The domains that do ask [Stops] and [Holds], and listen to [Changed].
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

// Module is the domain for the list of all domains.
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

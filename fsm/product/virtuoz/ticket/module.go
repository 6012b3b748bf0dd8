package ticket

import (
	"fmt"

	"coffer/fsm"
	"coffer/store"
)

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name:   "ticket",
		Tables: fsm.Tables{Unbound: []store.Shape{tickets, entries}},
		Commands: []fsm.Handler{
			fsm.Handle(Create, create), fsm.Handle(AddComment, addComment), fsm.Handle(AddNote, addNote), fsm.Handle(AddLink, addLink),
		},
		Invariants: []fsm.Invariant{{Name: "tickets agree with their threads, clocks and events", Check: ticketsWhole}},
	}
}

func ticketsWhole(v *store.View) error {
	for _, t := range tickets.Scan(v, store.All{}, nil) {
		var all, questions uint64
		for _, e := range entries.Scan(v, t.ID, nil) {
			if all++; e.Author == t.Requester {
				questions++
			}
		}
		if all != t.Entries || questions != t.Questions {
			return fmt.Errorf("ticket %s counts %d entries and %d questions, and has %d and %d", t.ID, t.Entries, t.Questions, all, questions)
		}
		if differences := t.Replay(v).Differences; len(differences) > 0 || (t.Status == Open) != (t.StoppedAt == 0) {
			return fmt.Errorf("ticket %s is %s, stopped at %d, and differs from its events in %v", t.ID, t.Status, t.StoppedAt, differences)
		}
	}
	return nil
}

// Package clerk lets staff carry out some commands that otherwise only operators or a ledger's keys may submit. It adds no effect
// of its own. It checks the role, brings in the second person through package approval, and then runs the command unchanged, so
// every guard of that command holds for staff too.
package clerk

import (
	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

// Since is the version of the state machine that adds this package.
const Since = 4

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name: "clerk", Tables: fsm.Tables{Unbound: []store.Shape{requests, imports, remarks}},
		Commands: []fsm.Handler{fsm.Handle(Do, do), fsm.Handle(EndImport, endImport)},
		Listens:  []fsm.Listener{book.Frozen.Listen(withdrawThaw), approval.Renewed.Listen(followRenewal)},
	}
}

// Package clerk lets staff carry out some commands that otherwise only operators or a ledger's keys may submit. It adds no effect
// of its own. It checks the role, brings in the second person through package approval, and then runs the command unchanged, so
// every guard of that command holds for staff too.
//
// # Offering a command to staff
//
// Set both Roles and Staff in the command's fsm.Guard. Roles says who may ask and approve. Staff gets the state, the ledger's name
// and the input, and returns an fsm.Rule. The input comes from the browser, so Staff must refuse an object of another ledger, and
// return fsm.ErrNoTask for anything else that staff may not ask for. It must not read archived history. If a release has the
// command without this task, also return fsm.ErrNoTask while its version is in force, by a function in your legacy.go.
//
// On the console's page of the object, check tasks.May, and offer a button like this:
//
//	tasks.Ask(v, "Dismiss…", clerk.TaskOf(ledger, command, input))
//
// http/console/books/payouttasks.go shows tasks.AskAt, for a form with an amount or other fields. If the Rule keeps the note, the
// page can show it with tasks.Remark. Word the command's rejections for staff in http/console/tasks/codes.go.
//
// Add a row to guards in clerk_test.go. If the task can need an approval, also add a row of the same name to meanwhile in
// card_test.go, with an event that must stop that approval.
package clerk

import (
	"coffer/fsm"
	"coffer/fsm/approval"
	"coffer/fsm/ledger/book"
	"coffer/fsm/payment"
	"coffer/store"
)

// Since is the version of the state machine that adds this package.
const Since = 4

// Module is the domain for the list of all domains.
func Module() fsm.Module {
	return fsm.Module{
		Name: "clerk", Tables: fsm.Tables{Unbound: []store.Shape{requests, imports, remarks}},
		Commands: []fsm.Handler{fsm.Handle(Do, do), fsm.Handle(EndImport, endImport)},
		Listens: []fsm.Listener{
			book.Frozen.Listen(withdrawThaw), approval.Renewed.Listen(followRenewal),
			book.PeriodClosing.Listen(keepPeriodOpen), book.Retiring.Listen(keepWayBack), payment.Unbinding.Listen(keepForImports),
		},
	}
}

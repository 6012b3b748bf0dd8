// Package bank is the console's part for the bank accounts of all platforms: their statements, and the
// lines that fit no payment. What differs between the APIs comes from their [console.Clearing].
//
// A page is a function of a [console.Visit] in a file of its own, and a line in [Part].
package bank

import (
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/http/api"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/http/rail/statement"
)

var treasurers = []string{identity.Treasurer}

// files has the tasks about the files of banks, and the imports that this node runs.
type files struct {
	desk *tasks.Desk
	runs runs
}

// Part is what the bank adds to the console. A surface lists its lines with LineQueues.
func Part() console.Part {
	f := &files{}
	f.desk = &tasks.Desk{Path: "/bank-tasks", Roles: treasurers, Kinds: map[string]tasks.Kind{
		payment.AllowFile.Name: {Describe: describeUpload, CarriedOut: f.importApproved},
		link.Accept.Name:       {Describe: describeHeldFile},
		link.Dismiss.Name:      {Describe: describeHeldFile},
		link.Stop.Name:         {Describe: describeStop},
	}}
	return console.Part{
		Pages: []console.Page{{
			Path: "/bank-files", Title: "Bank files", Menu: console.Money, After: "/books", Roles: []string{identity.OnCall, identity.Treasurer},
			Show: f.showBankFiles, Do: f.previewUpload, FormLimit: statement.MaxBytes + tasks.FormOverhead,
		}, {
			Path: "/bank-files/{tenant}/{sha256}", Title: "Import", Under: "/bank-files", Roles: treasurers, Show: f.showImport, Do: f.continueImport,
		}, {
			Path: "/bank-files/{tenant}/{sha256}/preview", Title: "Preview", Under: "/bank-files", Roles: treasurers, Serve: f.previewAgain,
		}},
		Common: console.Common{
			Areas: func(c *console.Console) []api.Area { return append(clearingAreas(c), f.desk.Areas(c)...) }, LineQueues: LineQueues,
			Label: "Bank files", Queues: tasks.MainQueues(f.heldFileQueue(), importQueue(), f.desk.Queue()),
		},
	}
}

// Package bank is the console's part for the bank accounts of all platforms: their statements, and the
// lines that fit no payment. What differs between the APIs comes from their [console.Clearing].
//
// A page is a function of a [console.Visit] in a file of its own, and a line in [Part].
package bank

import (
	"coffer/fsm/identity"
	"coffer/http/console"
	"coffer/http/console/tasks"
	"coffer/http/service/bank/statement"
)

var treasurers = []string{identity.Treasurer}

// files has the imports that this node runs.
type files struct {
	runs runs
}

// Part is what the bank adds to the console. A surface lists its lines with LineQueues.
func Part() console.Part {
	f := &files{}
	return console.Part{
		Pages: []console.Page{{
			Path: "/bank-files", Title: "Bank files", Menu: console.Money, After: "/books", Roles: []string{identity.OnCall, identity.Treasurer},
			Show: f.showBankFiles, Do: f.previewUpload, FormLimit: statement.MaxBytes + tasks.FormOverhead,
		}, {
			Path: "/bank-files/{tenant}/{sha256}", Title: "Import", Under: "/bank-files", Roles: treasurers, Show: f.showImport, Do: f.continueImport,
		}, {
			Path: "/bank-files/{tenant}/{sha256}/preview", Title: "Preview", Under: "/bank-files", Roles: treasurers, Serve: f.previewAgain,
		}, {
			Path: "/bank-files/{tenant}/{sha256}/lines", Title: "Lines of a file", Under: "/bank-files", Roles: treasurers, Show: showPlan,
		}},
		Common: console.Common{
			Areas: clearingAreas, Pages: reconcilePages, Request: checkRequest, CarriedOut: f.importApproved,
			Label: "Bank files", Queues: tasks.MainQueues(f.heldFileQueue(), importQueue()),
		},
	}
}

// Package compliance is reports to authorities and Travel Rule exchanges (contract, section 9).
package compliance

import (
	"net/http"

	"coffer/fsm"
	"coffer/fsm/ledger"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/http/api"
	"coffer/http/virtuoz/wire"
)

// institution stands for the appliance where a data key is asked for.
const institution = ""

const mediaJSON = "application/json"

type area struct{ api.Services }

var words = api.Codes{
	compliance.ErrNoReport.Code:      wire.NotFound,
	compliance.ErrNoTransaction.Code: wire.NotFound,
	compliance.ErrSuperseded.Code:    wire.InvalidState,
	compliance.ErrNoTransfer.Code:    wire.NotFound,
	compliance.ErrIncomplete.Code:    wire.ValidationFailed,
	compliance.ErrFactsChanged.Code:  wire.InvalidState,
	compliance.ErrVersion.Code:       wire.VersionConflict,
	ledger.ErrNotReady.Code:          {Status: http.StatusServiceUnavailable, Code: api.CodeUnavailable, Message: "The transaction history is still being indexed; try again later."},
	codeIncomplete:                   {Status: http.StatusUnprocessableEntity, Message: "The transfer lacks data that a Travel Rule message (IVMS101) requires. Add the fields listed in details.missing."},
}

// New makes the area.
func New(s api.Services) []api.Area {
	a := area{s}
	return []api.Area{wire.Area("compliance", "Compliance", words,
		api.Post("/compliance/reports", a.addReport, api.Spec{
			Summary: "Record a regulatory report", Permission: rbac.WriteCompliance, Status: http.StatusCreated, Rejections: compliance.AddReport.Rejects,
			Description: reportDescription,
		}),
		api.Get("/compliance/reports/{jurisdiction}", a.reportsOfJurisdiction, api.Spec{
			Summary: "List the reports of one jurisdiction", Permission: rbac.ReadCompliance, NotFound: compliance.ErrNoReport,
		}),
		api.Get("/admin/compliance/reports", a.allReports, api.Spec{Summary: "List the reports of all jurisdictions", Permission: rbac.ReadCompliance}),
		api.Get("/admin/compliance/reports/{report_id}/export", a.exportReport, api.Spec{
			Summary: "Export a report with its evidence", Permission: rbac.ReadCompliance, Media: []string{mediaJSON, "text/csv"},
			Description: exportDescription,
			Rejections:  fsm.Rejections{compliance.ErrNoReport, ledger.ErrNotReady}, NotFound: compliance.ErrNoReport,
		}),
		api.Post("/compliance/travel-rule", a.saveTransfer, api.Spec{
			Summary: "Create or update a Travel Rule exchange", Permission: rbac.WriteCompliance, Status: http.StatusCreated, Repeats: true,
			Description: transferDescription,
			Rejections:  compliance.SaveTransfer.Rejects, Codes: []string{wire.CurrencyUnsupported.Code},
		}),
		api.Get("/compliance/travel-rule/recent", a.transfers, api.Spec{Summary: "List the latest Travel Rule exchanges", Permission: rbac.ReadCompliance}),
		api.Get("/compliance/travel-rule/{transfer_id}/ivms101", a.exportTransfer, api.Spec{
			Summary: "Export the parties of a transfer as IVMS101", Description: messageDescription, Permission: rbac.ReadCompliance, Media: []string{mediaJSON},
			Rejections: fsm.Rejections{compliance.ErrNoTransfer}, NotFound: compliance.ErrNoTransfer, Codes: []string{codeIncomplete},
		}),
	)}
}

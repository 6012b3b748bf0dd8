package modules_test

import (
	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/regulatory"
	"coffer/store"
)

// complianceWork has an officer approve a customer, report them, and accept a transfer.
func complianceWork(b *bank.Bank) {
	defer b.As(b.Actor)
	customer := b.Customer("applicant")
	id := store.ID(customer.ID)
	fsmtest.Must(b.Machine, compliance.SubmitKYC, b.Application(customer, "number of the applicant"))
	b.Staff("reporting officer", rbac.Compliance)
	fsmtest.Must(b.Machine, compliance.ViewKYC, compliance.Look{User: id})
	fsmtest.Must(b.Machine, compliance.DecideKYC, compliance.Decision{User: id, Status: kyc.Verified, Note: "sealed"})
	filing := regulatory.Filing{Jurisdiction: "EU", Type: "SAR", Narrative: "sealed", Subject: id, DetectedAt: 1, PeriodFrom: "2026-01-01", PeriodTo: "2026-01-31"}
	draft := fsmtest.Must(b.Machine, compliance.AddReport, filing)
	filing.Supersedes, filing.Filed, filing.Reference = draft.ID, true, "sealed"
	fsmtest.Must(b.Machine, compliance.AddReport, filing)
	fsmtest.Must(b.Machine, compliance.ExportReport, compliance.Export{Report: draft.ID, Format: "csv"})
	fsmtest.Must(b.Machine, compliance.SaveTransfer, compliance.Exchange{
		Status: compliance.Accepted, Version: 1,
		Facts:       compliance.Facts{Direction: "incoming", Asset: "BTC", Network: "bitcoin", Amount: 25_000_000, External: "keyed hash"},
		Particulars: compliance.Particulars{ExternalID: "sealed", Originator: "sealed", Beneficiary: "sealed", VASP: "sealed", TxID: "sealed", Note: "sealed"},
	})
}

package compliance_test

import (
	"testing"

	"coffer/fsm/fsmtest"
	"coffer/fsm/fsmtest/bank"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/compliance"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/regulatory"
	"coffer/fsm/screening"
	"coffer/store"
)

func TestAReportThatIsFiledThroughItsCaseFreezesItsTransactions(t *testing.T) {
	d := newDesk(bank.New(t, fsmtest.Options{}))
	ann := d.applicant("ann", "1")
	d.Stop(screening.Ref{ID: ann, Kind: screening.Customer, Tenant: identity.VirtuOZ, Owner: ann})
	blocked := d.Decide(ann, screening.Block)
	filing := regulatory.Filing{Jurisdiction: "US", Type: "SAR", Subject: ann, Supersedes: blocked.Report}
	d.Read(func(v *store.View) {
		for _, opening := range funds.OfUser(v, ann, nil) {
			filing.Transactions = append(filing.Transactions, opening.ID)
		}
	})
	fsmtest.Must(d.Machine, compliance.AddReport, filing)
	filed := bank.By(d.Bank, bank.Root, screening.FileReport, screening.Filing{Case: blocked.ID, Identity: "sealed"})
	d.Read(func(v *store.View) {
		r := filed.ReportOf(v)
		d.Equal([]any{r.Status, r.Filing.Identity, len(r.Frozen.Listed)}, []any{regulatory.Filed, "sealed", 1})
	})
}

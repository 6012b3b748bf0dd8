package admin

import (
	"net/http"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/screening"
	"coffer/http/api"
	"coffer/http/service/books"
	"coffer/http/service/screening/cases"
	"coffer/http/service/screening/screener"
	"coffer/ledgerchain"
	"coffer/store"
)

var screeningCodes = api.Codes{
	screener.ErrList.Code:          {Status: http.StatusUnprocessableEntity, Message: "The sanctions list was not changed, because the files were refused:"},
	screening.ErrNoList.Code:       {Message: "No sanctions list has been imported. To import one, run coffer screening import FILE."},
	screening.ErrOtherImport.Code:  {Message: "The sanctions list has changed in the meantime, or this import is too old. Import the files again."},
	screening.ErrShrinks.Code:      {Message: "The sanctions list was not changed, because it would shrink too much. If the files are complete, import them again with --shrink."},
	screener.ErrOlder.Code:         {Message: "The sanctions list was not changed, because the files are older than the current list. To go back to them anyway, import them again with --older."},
	screening.ErrTooManyLists.Code: {Message: "The maximum of 16 sanctions lists is reached. Add the entries to one of the existing lists."},
	errNoVersion.Code:              {Message: "There is no such sanctions list or version. To see the lists, run coffer screening status."},
	screening.ErrNoCase.Code:       {Message: "There is no screening case with this id. To see the cases, run coffer screening case list."},
	screening.ErrUnfit.Code:        {Message: "This decision is not possible for the case at the moment. To see the possible decisions, run coffer screening case show ID."},
	screening.ErrRevised.Code:      {Message: "The screening case has new information. Read the case again, and then repeat your decision."},
	screening.ErrNoDraft.Code:      {Message: "The screening case has no draft report, or its report is already marked as filed."},
	cases.ErrNotBooked.Code:        {Message: "No booked payment, transaction or entry has this id. A payout is booked when it has settled."},
	cases.ErrNotScreened.Code:      {Message: "There is no screening proof, because neither this payment nor its customers had been screened when it was booked."},
	cases.ErrTooMuch.Code:          {Message: "The screening proof would exceed the limit of 1,000 entries. To export all entries instead, run coffer audit export DIR."},
	identity.ErrForbidden.Code:     {Status: http.StatusForbidden, Message: "You do not have permission to do this."},
}

func (a *area) screeningRoutes() []api.Route {
	spec := func(summary string, rejections ...*fsm.Rejection) api.Spec {
		return api.Spec{Summary: summary, Auth: api.Require(operator), Rejections: rejections}
	}
	importing := spec("Import the files of a sanctions list", screener.ImportRejections...)
	importing.BodyLimit = api.MaxBodyLimit
	importing.NoDryRun = true
	files := spec("The files of a version of a list, as a ZIP", errNoVersion)
	files.Media = []string{zipMedia}
	checking := spec("Match names, and store nothing", screening.ErrNoList)
	checking.ReadOnly = true
	testing := spec("Try rules on the payments of the past")
	testing.ReadOnly = true
	proving := spec("The proof of how a payment was screened", cases.ErrNotBooked, cases.ErrNotScreened, cases.ErrTooMuch, books.ErrPending)
	proving.Follows = true
	deciding := spec("Decide a case", screening.Decide.Rejects...)
	deciding.Words = api.Codes{errNoReason.Code: {Status: http.StatusUnprocessableEntity, Message: "Deciding a case needs a reason for the audit log. Set COFFER_REASON='your reason', and run the command again."}}
	prover := &books.Prover{Services: a.Services}
	return []api.Route{
		api.Get("/screening", screeningStatus, spec("The lists, re-screening, and the rules of monitoring")),
		api.Post("/screening/import", a.importList, importing),
		api.Get("/screening/lists/{name}/files", a.listFiles, files),
		api.Post("/screening/check", a.checkNames, checking),
		api.Get("/screening/customers", listScreenedCustomers, spec("When each customer was last screened, and how it stands", screening.ErrNoList, ledger.ErrNotReady)),
		api.Get("/screening/cases", a.listCases, spec("Cases, newest first")),
		api.Get("/screening/cases/{id}", a.showCase, spec("One case", screening.ErrNoCase)),
		api.Post("/screening/cases/{id}/decide", a.decideCase, deciding),
		api.Post("/screening/cases/{id}/report", a.fileReport, spec("Record that the report of a case is filed", screening.FileReport.Rejects...)),
		api.Post("/screening/rules", a.setRules, spec("Replace the rules of monitoring", screening.SetRules.Rejects...)),
		api.Post("/screening/backtest", a.backtest, testing),
		api.Get("/screening/proof", func(c *api.Call, in screeningProofRequest) (ledgerchain.ScreeningProof, error) {
			return proveScreening(c, prover, in)
		}, proving),
	}
}

type screeningProofRequest struct {
	Payment   string `query:"payment" validate:"required,max=100"`
	Witnesses int    `query:"witnesses" validate:"min=0,max=16"`
}

func proveScreening(c *api.Call, prover *books.Prover, in screeningProofRequest) (proof ledgerchain.ScreeningProof, err error) {
	var evidence cases.Evidence
	err = c.Read(func(v *store.View) (err error) {
		evidence, err = cases.EvidenceOf(v, in.Payment)
		return err
	})
	if err != nil {
		return proof, err
	}
	var receipts []string
	for _, height := range append([]uint64{evidence.Payment}, evidence.Entries...) {
		receipt, err := prover.Receipt(c, in.Witnesses, func(*store.View) uint64 { return height })
		if err != nil {
			return proof, err
		}
		receipts = append(receipts, string(receipt))
	}
	return ledgerchain.ScreeningProof{Payment: receipts[0], Customers: evidence.Customers, Unchecked: evidence.Unchecked, Entries: receipts[1:]}, nil
}

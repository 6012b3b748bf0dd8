package admin

import (
	"net/http"
	"slices"
	"strings"
	"time"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/personal"
	"coffer/http/rail/bankfile"
	"coffer/store"
)

var errForgotten = fsm.Reject(fsm.Conflict, "batch_forgotten")

var exportCodes = api.Codes{
	payment.ErrPaused.Code:     {Message: "No file was made, because the bank may have payouts that a restore or a recovery has forgotten."},
	payment.ErrNoRestore.Code:  {Message: "No restore or recovery is on record, or there was another one since this was asked for."},
	errForgotten.Code:          {Message: "This batch went to the bank before a restore, and only its file has all of it."},
	payment.ErrNotLeftOut.Code: {Message: "No such payout is left out: see coffer payment left-out. A file may have taken it, or somebody may be paying it by hand."},
	errSent.Code:               {Status: http.StatusUnprocessableEntity, Message: "Nothing has changed:"},
}

func (a *area) exportRoutes() []api.Route {
	auth, holder := api.Require(operator), fsm.Rejections{errNoTenant, errPartner, errNoBank}
	return []api.Route{
		api.Post("/payouts/export", a.exportPayouts, api.Spec{
			Summary: "Put approved payouts into a new batch for the bank", Auth: auth, Rejections: payment.ExportPayouts.Rejects.And(holder...).And(errFormat),
		}),
		api.Get("/payouts/batch", a.payoutBatch, api.Spec{
			Summary: "The file of a batch, always the same", Auth: auth, Rejections: holder.And(errNoBatch, errFormat, errForgotten),
		}),
		api.Get("/payouts/left-out", a.leftOut, api.Spec{
			Summary: "The payouts that the last export could not write, with the causes", Auth: auth, Rejections: holder,
		}),
		api.Post("/payouts/fail", a.failLeftOut, api.Spec{
			Summary: "Give back the money of a payout that was left out", Auth: auth, Version: 3, Rejections: payment.FailLeftOut.Rejects.And(holder...),
		}),
		api.Get("/payouts/pause", a.pause, api.Spec{
			Summary: "The last restore, and the payouts that may have left since its backup", Auth: auth, Rejections: holder.And(payment.ErrNoRestore),
		}),
		api.Post("/payouts/resume", a.resume, api.Spec{
			Summary: "Say which batches the bank has had since the backup, and let exports go on", Auth: auth, BodyLimit: 1 << 20,
			Rejections: payment.ResumeExports.Rejects.And(holder...).And(errSent),
		}),
	}
}

// Batch is a file of payouts for a bank.
type Batch struct {
	Number  uint64           `json:"number"`
	Count   int64            `json:"count"`
	File    string           `json:"file,omitempty"`
	Left    int              `json:"left,omitzero" doc:"Approved payouts that wait for another batch"`
	Unfit   []bankfile.Unfit `json:"unfit,omitempty" doc:"Those of them that the format cannot carry"`
	Warning string           `json:"warning,omitempty" doc:"What to check before the file is sent"`
}

type fileRequest struct {
	tenantOf
	Format string `query:"format" validate:"required,oneof=csv pacs.008 pain.001 pain.001.001.09 pain.001.001.03"`
}

type exportRequest struct {
	fileRequest
	Currency string `query:"currency" validate:"max=10" doc:"Leaves the others out; pain.001 takes that of the oldest payout by default"`
	Date     string `query:"date" validate:"max=100" doc:"Day on which the bank is to pay, such as 2026-03-02; by default the first business day from today"`
}

// exportPayouts tries the file first, because a batch cannot be taken back. Should
// something change in between, CSV can still say it.
func (a *area) exportPayouts(c *api.Call, in exportRequest) (out Batch, err error) {
	var plan batchPlan
	err = c.Read(func(v *store.View) (err error) {
		if err := in.checkHolder(v); err != nil {
			return err
		}
		if err := checkPause(v, in.Tenant); err != nil {
			return err
		}
		plan, err = a.planBatch(v, in, store.TimeOf(c.Time()))
		return err
	})
	if err != nil {
		return Batch{}, err
	}
	if plan.omissions != nil && !c.DryRun() {
		if _, err := payment.LeaveOut.Submit(c.Aside(), a.Proposer, *plan.omissions); err != nil {
			return Batch{}, err
		}
	}
	if plan.noneFit != nil {
		return Batch{}, plan.noneFit
	}
	b, err := payment.ExportPayouts.Submit(c, a.Proposer, plan.export)
	out = plan.out
	out.Number, out.Count = b.Number, b.Count
	return out, err
}

// batchPlan is what an export is about to do.
type batchPlan struct {
	export    payment.Export
	out       Batch
	omissions *payment.Omissions // nil if the state has them already
	noneFit   error              // the refusal, if all payouts are left out
}

// planBatch chooses the payouts of a new batch. At version 1 it sets no new member of the
// command unless it has to, so that a batch of all payouts needs no finalized upgrade.
func (a *area) planBatch(v *store.View, in exportRequest, now store.Time) (plan batchPlan, err error) {
	plan.export.Tenant = in.Tenant
	plan.export.Date, err = in.day(now)
	if err != nil {
		return plan, err
	}
	trial := bankfile.Batch{Batch: payment.Batch{Tenant: in.Tenant, At: now, Version: store.VersionOf(v)}}
	trial.Debtor, _ = payment.BankOf(v, in.Tenant) // a format that needs it says so
	ready, all := readyPayouts(v, in.Tenant, strings.ToUpper(in.Currency))
	if len(ready) == 0 {
		return plan, payment.ErrNothingApproved
	}
	leavesOut := bankfile.IsPain(in.Format) || in.Format == bankfile.Pacs008 && trial.Version >= 3
	if leavesOut {
		slices.Reverse(ready)
		trial.Payouts = a.inClear(v, ready)
		trial.Payouts, plan.out.Unfit = trial.Choose(in.Format)
		plan.omissions = omissionsAfter(v, in.Tenant, ready, plan.out.Unfit)
	} else {
		trial.Payouts = a.inClear(v, ready[:min(len(ready), payment.MaxBatch)])
	}
	if len(trial.Payouts) == 0 {
		plan.noneFit = noneFit(plan.out.Unfit)
		return plan, nil
	}
	if _, err := writeFile(in.Format, &trial); err != nil {
		return plan, err
	}
	plan.out.Left, plan.out.Warning = all-len(trial.Payouts), restoreWarning(v, in.Tenant, trial.Payouts)
	finalized := trial.Version >= 2
	selective := leavesOut || in.Currency != ""
	if selective && (finalized || plan.out.Left > 0) {
		for _, p := range trial.Payouts {
			plan.export.Only = append(plan.export.Only, store.ID(p.ID))
		}
	}
	if plan.export.Date == 0 && finalized {
		plan.export.Date = bankfile.BusinessDay(now, trial.Payouts)
	}
	return plan, nil
}

// day is the start of the day that the operator has named, or 0. West of Greenwich it may
// still be yesterday.
func (in *exportRequest) day(now store.Time) (store.Time, error) {
	if in.Date == "" {
		return 0, nil
	}
	parsed, err := time.Parse(time.DateOnly, in.Date)
	if day := store.TimeOf(parsed); err == nil && day >= now.Add(-12*store.Hour).Day() && day <= now.Add(366*store.Day) {
		return day, nil
	}
	return 0, api.Invalid("date", "must be a day from today to a year ahead, written like "+now.Std().Format(time.DateOnly))
}

// readyPayouts returns the payouts of a currency, or of any, that may go to the bank now, newest
// first. It also counts those of all currencies.
func readyPayouts(v *store.View, tenant, currency string) (ready []payment.Payment, all int) {
	payable := payment.Payable(v, tenant)
	for _, p := range payment.ByStatus(v, tenant, payment.Out, payment.Approved, nil) {
		if !payable(&p) {
			continue
		}
		if all++; currency == "" || p.Currency == currency {
			ready = append(ready, p)
		}
	}
	return ready, all
}

type batchRequest struct {
	fileRequest
	Number int64 `query:"number" validate:"min=1"`
}

func (a *area) payoutBatch(c *api.Call, in batchRequest) (out Batch, err error) {
	err = c.Read(func(v *store.View) error {
		if err := in.checkHolder(v); err != nil {
			return err
		}
		b, ok := payment.BatchOf(v, in.Tenant, uint64(in.Number))
		switch {
		case !ok:
			return errNoBatch
		case b.Forgotten:
			return errForgotten
		case b.Debtor.Number == "":
			b.Debtor, _ = payment.BankOf(v, b.Tenant) // a format that needs it says so
		}
		var payouts []payment.Payment
		for _, p := range payment.InBatch(v, in.Tenant, b.Number) {
			payouts = append(payouts, p)
		}
		file, err := writeFile(in.Format, &bankfile.Batch{Batch: b, Payouts: a.inClear(v, payouts)})
		out = Batch{Number: b.Number, Count: b.Count, File: string(file)}
		return err
	})
	return out, err
}

func writeFile(format string, b *bankfile.Batch) ([]byte, error) {
	file, err := bankfile.Write(format, b)
	if err != nil {
		return nil, errFormat.With(fsm.Text("reason", err.Error()))
	}
	return file, nil
}

// inClear reads destinations: the bank has to know them.
func (a *area) inClear(v *store.View, payouts []payment.Payment) (list []bankfile.Payout) {
	people := a.Personal.In(v)
	people.Auditor = true // the owner may have left since
	for _, p := range payouts {
		list = append(list, bankfile.Payout{ID: string(p.ID), Amount: p.Amount, Currency: p.Currency, Method: p.Method, To: payeeOf(v, people, &p)})
	}
	return list
}

// payeeOf is empty once the owner's key is destroyed.
func payeeOf(v *store.View, people *personal.Reader, p *payment.Payment) payment.BankAccount {
	if p.Method != payment.ToAccount {
		to := personal.Value[payment.BankAccount](people, p.Out.Details)
		to.Number, to.Owner = people.Text(p.Destination), payment.Names{State: v, Open: people.Text}.Payee(p)
		return to
	}
	to := personal.Value[payment.BankAccount](people, p.Destination)
	if p.Platform == identity.Qash {
		to.Country = "CO" // its API takes only Colombian accounts
	}
	return to
}

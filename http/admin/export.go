package admin

import (
	"fmt"
	"net/http"
	"strings"
	"time"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/fsm/payment/link"
	"coffer/http/api"
	"coffer/http/service/bank/bankexport"
	"coffer/http/service/bank/bankfile"
	"coffer/store"
)

var (
	errForgotten   = fsm.Reject(fsm.Conflict, "batch_forgotten")
	errTestRestore = fsm.Reject(fsm.Conflict, "test_restore")
	errNotSendable = fsm.Reject(fsm.Conflict, "batch_not_sendable")
)

var exportCodes = api.Codes{
	payment.ErrPaused.Code:       {Message: "Payout exports are paused, because the bank may have received payouts that a restore or a recovery has lost."},
	payment.ErrNoRestore.Code:    {Message: "No restore or recovery is on record, so there is nothing to resume or approve. If the cluster was restored again after this request was made, run the original command again."},
	errForgotten.Code:            {Message: "This batch cannot be written again: it went to the bank before a restore, which lost its details. Use the original file."},
	errNotSendable.Code:          {Message: "The file was not written, because it must not go to the bank now:"},
	payment.ErrNotLeftOut.Code:   {Message: "This payout is not among those that an export has left out. It may be in a batch, being paid by hand, or held by screening or a block on its customer. To see the list, run coffer payment left-out."},
	payment.ErrMayBeDebited.Code: {Message: "The payout was not failed, because its money may have left."},
	payment.ErrNotRequeued.Code:  {Message: "The batch was not requeued:"},
	payment.ErrRequeued.Code:     {Message: "This batch cannot be written again, because its payouts were requeued and leave in another batch. To make a new batch, export without --batch."},
	errTestRestore.Code:          {Message: "This node is a test restore, so it writes no payout file, which a bank would pay. For a file without payouts, run coffer payment export --trial --format pain.001."},
	errSent.Code:                 {Status: http.StatusUnprocessableEntity, Message: "Payout exports were not resumed:"},
}

func (a *area) exportRoutes() []api.Route {
	auth, holder := api.Require(operator), holderRejections
	return append(a.achRoutes(),
		api.Post("/payouts/export", a.exportPayouts, api.Spec{
			Summary: "Put approved payouts into a new batch for the bank", Auth: auth, Rejections: payment.ExportPayouts.Rejects.And(holder...).And(errFormat, errLinkNotReady, errUnknownBatch, errTestRestore),
		}),
		api.Get("/payouts/batch", a.payoutBatch, api.Spec{
			Summary: "The file of a batch, always the same", Auth: auth, Rejections: holder.And(errNoBatch, errFormat, errForgotten, errNotSendable, link.ErrBatchState, payment.ErrRequeued, errTestRestore),
		}),
		api.Post("/payouts/requeue", a.requeueBatch, api.Spec{
			Summary: "Return the payouts of a file that the bank has refused to the queue", Auth: auth,
			Rejections: payment.RequeueBatch.Rejects.And(holder...),
		}),
		api.Get("/payouts/trial", a.trialFile, api.Spec{
			Summary: "A file for the bank's test, with real headers and no payout", Auth: auth, Rejections: holder.And(errFormat),
		}),
		api.Get("/payouts/left-out", a.leftOut, api.Spec{
			Summary: "The payouts that the last export could not write, with the causes", Auth: auth, Rejections: holder,
		}),
		api.Post("/payouts/fail", a.failLeftOut, api.Spec{
			Summary: "Give back the money of a payout that was left out", Auth: auth, Rejections: payment.FailLeftOut.Rejects.And(holder...),
		}),
		api.Post("/payouts/address", a.supplyAddress, api.Spec{
			Summary: "Give the payee of a payout an address", Auth: auth,
			Rejections: payment.SupplyAddress.Rejects.And(holder...), Words: addressCodes,
		}),
		api.Get("/payouts/pause", a.pause, api.Spec{
			Summary: "The last restore, and the payouts that may have left since its backup", Auth: auth, Rejections: holder.And(payment.ErrNoRestore),
		}),
		api.Post("/payouts/resume", a.resume, api.Spec{
			Summary: "Say which batches the bank has had since the backup, and let exports go on", Auth: auth, BodyLimit: 2 << 20,
			Rejections: payment.ResumeExports.Rejects.And(holder...).And(errSent),
		}),
	)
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
	Format string `query:"format" validate:"required,oneof=csv pacs.008 pain.001 pain.001.001.09 pain.001.001.03 nacha"`
}

type exportRequest struct {
	fileRequest
	Currency string `query:"currency" validate:"max=10" doc:"Leaves the others out; pain.001 takes that of the oldest payout by default"`
	Date     string `query:"date" validate:"max=100" doc:"Day on which the bank is to pay, such as 2026-03-02; by default the first business day from today"`
}

// exportPayouts tries the file first, because a batch cannot be taken back. Should
// something change in between, CSV can still say it.
func (a *area) exportPayouts(c *api.Call, in exportRequest) (out Batch, err error) {
	if a.Status().Rehearsal {
		return out, errTestRestore
	}
	if err := a.checkCopies(c, in.Tenant); err != nil {
		return out, err
	}
	var plan bankexport.Plan
	err = c.Read(func(v *store.View) (err error) {
		if err := in.checkHolder(v); err != nil {
			return err
		}
		if err := checkPause(v, in.Tenant); err != nil {
			return err
		}
		now := store.TimeOf(c.Time())
		order := bankexport.Order{Tenant: in.Tenant, Format: in.Format, Currency: strings.ToUpper(in.Currency)}
		order.Date, err = in.day(now)
		if err != nil {
			return err
		}
		plan, err = order.Plan(v, a.Personal, now)
		out = Batch{Left: plan.Left, Unfit: plan.Unfit, Warning: restoreWarning(v, in.Tenant, plan.Payouts)}
		return err
	})
	if err != nil {
		return Batch{}, err
	}
	if plan.Omissions != nil && !c.DryRun() {
		if _, err := payment.LeaveOut.Submit(c.Aside(), a.Proposer, *plan.Omissions); err != nil {
			return Batch{}, err
		}
	}
	if plan.NoneFit != nil {
		return Batch{}, plan.NoneFit
	}
	b, err := payment.ExportPayouts.Submit(c, a.Proposer, plan.Export)
	out.Number, out.Count = b.Number, b.Count
	return out, err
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

type batchRequest struct {
	fileRequest
	Number     int64 `query:"number" validate:"min=1"`
	Again      bool  `query:"again" doc:"The file has been written before, so the bank may get it twice"`
	ForRecords bool  `query:"forRecords" doc:"The file is not for the bank, so it is written even if it must not be sent"`
}

func (a *area) payoutBatch(c *api.Call, in batchRequest) (out Batch, err error) {
	if a.Status().Rehearsal {
		return out, errTestRestore
	}
	if err := a.recheckMadeBatch(c, in.Tenant, uint64(in.Number)); err != nil {
		return Batch{}, err
	}
	var linked link.Batch
	var epoch uint32
	var warnings []string
	err = c.Read(func(v *store.View) error {
		if err := in.checkHolder(v); err != nil {
			return err
		}
		b, ok := payment.BatchOf(v, in.Tenant, uint64(in.Number))
		_, isRequeued := payment.RefusalOf(v, in.Tenant, b.Number)
		switch {
		case !ok:
			return errNoBatch
		case isRequeued:
			return payment.ErrRequeued
		case b.Forgotten:
			return errForgotten
		case b.Count == 0:
			return link.ErrEmptyBatch
		}
		linked, _ = link.BatchOf(v, in.Tenant, b.Number)
		epoch = link.Epoch(v)
		warnings = dangersOf(v, &b)
		if in.Again && !in.ForRecords && len(warnings) > 0 {
			return errNotSendable.With(fsm.Text("reason", strings.Join(warnings, " ")+" To get a copy that you will not send, add --for-records"))
		}
		if b.Unaddressed {
			warnings = append(warnings, bankexport.UnaddressedWarning)
		}
		file, err := bankexport.File(v, a.Personal, b, in.Format)
		out = Batch{Number: b.Number, Count: b.Count, File: string(file)}
		return err
	})
	if err != nil {
		return Batch{}, err
	}
	if in.Again && linked.Number == 0 {
		if err := a.noteRewrite(c, in.Tenant, out.Number); err != nil {
			return Batch{}, err
		}
	}
	ofLink, err := a.takeFromLink(c, linked, epoch)
	out.Warning = strings.TrimSpace(strings.Join(append(warnings, ofLink), " "))
	return out, err
}

// dangersOf says why the file of a batch could pay money that must not leave.
func dangersOf(v *store.View, b *payment.Batch) (warnings []string) {
	warnings = repeatWarnings(v, b)
	stops := payment.StopsOf(v, b.Tenant, b.Number)
	if len(stops.Stopped) > 0 {
		warnings = append(warnings, fmt.Sprintf("Payout %s has been put on hold since the batch was made (%d in all).", stops.Stopped[0].ID, len(stops.Stopped)))
	}
	if len(stops.Outdated)+stops.Due > 0 {
		warnings = append(warnings, "The sanctions lists have changed since the payees of this batch were screened, and the new check has not ended yet.")
	}
	return warnings
}

// repeatWarnings name the payouts of a batch that its file would pay a second time, or pay although their money is back.
func repeatWarnings(v *store.View, b *payment.Batch) (warnings []string) {
	var taken, undone []store.ID
	for _, p := range payment.InBatch(v, b.Tenant, b.Number) {
		switch {
		case p.Status == payment.Failed, p.Status == payment.Returned:
			undone = append(undone, p.ID)
		case p.Status == payment.Settled, p.Out.Taken.Accepts():
			taken = append(taken, p.ID)
		}
	}
	if len(taken) > 0 {
		const text = "The bank has already accepted or paid payout %s of this batch (%d in all). Do not send this file, or the bank may pay twice."
		warnings = append(warnings, fmt.Sprintf(text, taken[0], len(taken)))
	}
	if len(undone) > 0 {
		const text = "Payout %s of this batch has failed or was returned (%d in all), and its money was refunded. Do not send this file, or the bank may pay it anyway."
		warnings = append(warnings, fmt.Sprintf(text, undone[0], len(undone)))
	}
	return warnings
}

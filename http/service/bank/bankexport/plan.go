// Package bankexport chooses the payouts of a new batch, and writes the file of a batch from the state.
// An operator's export and the link to the bank both use it.
package bankexport

import (
	"cmp"
	"math"
	"slices"
	"time"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/http/api/personal"
	"coffer/http/service/bank/bankfile"
	"coffer/store"
)

// Order says which payouts a batch may take.
type Order struct {
	Tenant     string
	Format     string
	Currency   string     // in upper case; empty for any
	Payout     store.ID   // leaves all others out, unless it is empty
	Instant    bool       // leaves all payouts of another speed out
	ApprovedBy store.Time // leaves later approvals out, unless it is zero
	Date       store.Time // start of the day on which the bank is to pay; zero for the first business day
	Today      store.Time // from which that day is counted; zero for today in UTC
	// IsClosed is the calendar of the bank, for a day that is given as its start in UTC. It is nil if that is not known.
	IsClosed func(day time.Time) bool
}

// Plan is what an export is about to do.
type Plan struct {
	Export    payment.Export
	Payouts   []bankfile.Payout
	Left      int                // approved payouts that wait for another batch
	Unfit     []bankfile.Unfit   // those of them that the format cannot carry
	Omissions *payment.Omissions // nil if the state has them already
	NoneFit   error              // the refusal, if all payouts are left out

	byFormat bool // a payout was left for the format to judge
}

// Plan chooses the payouts of a new batch and tries its file, because a batch cannot be taken back.
//
// If the oldest payouts fill a batch, it reads no others, so that many batches take no longer each than one.
func (o Order) Plan(v *store.View, keys *personal.Keys, now store.Time) (Plan, error) {
	if o.leavesOut(v) {
		oldest := o.readyPayouts(v, payment.MaxBatch+len(payment.LeftOut(v, o.Tenant)))
		plan, err := o.planOf(v, keys, now, oldest)
		if err != nil || !oldest.isCut || len(plan.Payouts) == payment.MaxBatch {
			return plan, err
		}
	}
	return o.planOf(v, keys, now, o.readyPayouts(v, math.MaxInt))
}

// leavesOut reports whether the export judges each payout. Otherwise it takes the newest, and fails for an unfit one.
func (o Order) leavesOut(v *store.View) bool {
	isSelective := bankfile.IsPain(o.Format) || o.Format == bankfile.NACHA || o.Format == bankfile.Pacs008
	return isSelective || checksRoutingNumbers(v) || payment.HasCorrections(v, o.Tenant)
}

func (o Order) planOf(v *store.View, keys *personal.Keys, now store.Time, c candidates) (Plan, error) {
	plan := Plan{Export: payment.Export{Tenant: o.Tenant, Date: o.Date}}
	trial := bankfile.NewTrial(v, o.Tenant, now)
	if err := trial.CheckFormat(o.Format); err != nil && o.Format == bankfile.NACHA {
		return plan, ErrFormat.With(fsm.Text("reason", err.Error()))
	}
	if len(c.ready)+len(c.held) == 0 {
		return plan, o.nothingApproved(v)
	}
	if err := o.fill(v, keys, c, &trial, &plan); err != nil {
		return plan, err
	}
	if len(trial.Payouts) == 0 {
		plan.NoneFit = noneFit(plan.Unfit, plan.byFormat)
		return plan, nil
	}
	plan.Export.Unaddressed = trial.Unaddressed
	if _, err := write(o.Format, &trial); err != nil {
		return plan, err
	}
	plan.Payouts = trial.Payouts
	plan.Left = c.all - len(trial.Payouts)
	selective := o.leavesOut(v) || o.Currency != "" || o.ApprovedBy != 0 || o.Payout != "" || o.Instant
	if selective {
		for _, p := range trial.Payouts {
			plan.Export.Only = append(plan.Export.Only, store.ID(p.ID))
		}
	}
	if plan.Export.Date == 0 {
		plan.Export.Date = bankfile.BankingDay(cmp.Or(o.Today, now), trial.Payouts, o.IsClosed)
	}
	return plan, nil
}

func (o Order) nothingApproved(v *store.View) error {
	for range payment.RevivedPayouts(v, o.Tenant) {
		return payment.ErrNothingApproved.With(fsm.Text("reason", "Payouts that were restored from a backup may have been paid already, so they need an operator's approval: "+
			"see coffer payment waiting."))
	}
	return payment.ErrNothingApproved
}

// fill puts the payouts of one file into a trial batch, and those that are left out into the plan.
func (o Order) fill(v *store.View, keys *personal.Keys, c candidates, trial *bankfile.Batch, plan *Plan) error {
	for i, p := range slices.Backward(c.held) {
		plan.Unfit = append(plan.Unfit, bankfile.Unfit{Payout: string(p.ID), Reason: c.causes[i]})
	}
	if !o.leavesOut(v) {
		slices.Reverse(c.ready)
		trial.Payouts = inClear(v, keys, c.ready[:min(len(c.ready), payment.MaxBatch)])
		plan.Omissions = omissionsAfter(v, o.Tenant, c.held, plan.Unfit)
		return nil
	}
	trial.Payouts = inClear(v, keys, c.ready)
	corrected, err := dropCorrected(v, keys, trial)
	if err != nil {
		return err
	}
	plan.Unfit = append(plan.Unfit, corrected...)
	plan.Unfit = append(plan.Unfit, dropUnroutable(v, trial)...)
	plan.byFormat = len(trial.Payouts) > 0
	plan.Unfit = append(plan.Unfit, choose(v, trial, o.Format)...)
	if o.Format == bankfile.NACHA {
		plan.Unfit = append(plan.Unfit, o.numberACH(v, trial, &plan.Export)...)
	}
	plan.Omissions = omissionsAfter(v, o.Tenant, slices.Concat(c.held, c.ready), plan.Unfit)
	return nil
}

// choose leaves the payouts of one file in a trial batch, and returns the unfit ones.
func choose(v *store.View, trial *bankfile.Batch, format string) (unfit []bankfile.Unfit) {
	if legacyExportsUnaddressed(v) {
		return legacyChooseUnaddressedLast(trial, format)
	}
	trial.Payouts, unfit = trial.Choose(format)
	return unfit
}

// candidates are the payouts of an order that may go to the bank now, and those that no format may take, each the oldest first.
type candidates struct {
	ready, held []payment.Payment
	causes      []string // one for each held payout
	all         int      // includes those that the order leaves out
	isCut       bool     // newer ones were not read, and all counts the stopped ones too
}

// readyPayouts stops once so many are ready.
func (o Order) readyPayouts(v *store.View, limit int) (c candidates) {
	approved := payment.PayoutsIn(store.Ascending, v, o.Tenant, payment.Approved, nil)
	if o.Instant {
		approved = payment.InstantPayouts(v, o.Tenant)
	}
	payable, isShort := payment.Payable(v, o.Tenant), payment.Short(v, o.Tenant)
	whyMayBeDebited := payment.WhyMayBeDebited(v)
	for _, p := range approved {
		if len(c.ready) == limit {
			c.all = payment.CountApproved(v, o.Tenant)
			c.isCut = true
			break
		}
		if !payable(&p) {
			continue
		}
		c.all++
		inTime := o.ApprovedBy == 0 || p.ApprovedAt <= o.ApprovedBy
		inCurrency := o.Currency == "" || p.Currency == o.Currency
		isMeant := o.Payout == "" || p.ID == o.Payout
		if !inTime || !inCurrency || !isMeant {
			continue
		}
		cause := whyMayBeDebited(&p)
		if cause == "" && isShort(&p) {
			cause = uncovered
		}
		if cause == "" {
			c.ready = append(c.ready, p)
		} else {
			c.held = append(c.held, p)
			c.causes = append(c.causes, cause)
		}
	}
	return c
}

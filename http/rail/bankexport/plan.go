// Package bankexport chooses the payouts of a new batch, and writes the file of a batch from the state.
// An operator's export and the link to the bank both use it.
package bankexport

import (
	"cmp"
	"slices"
	"time"

	"coffer/fsm"
	"coffer/fsm/payment"
	"coffer/http/personal"
	"coffer/http/rail/bankfile"
	"coffer/store"
)

// Order says which payouts a batch may take.
type Order struct {
	Tenant     string
	Format     string
	Currency   string     // in upper case; empty for any
	Payout     store.ID   // leaves all others out, unless it is empty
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
}

// Plan chooses the payouts of a new batch and tries its file, because a batch cannot be taken back. At
// version 1 it sets no new member of the command unless it has to, so that a batch of all payouts needs
// no finalized upgrade.
func (o Order) Plan(v *store.View, keys *personal.Keys, now store.Time) (Plan, error) {
	plan := Plan{Export: payment.Export{Tenant: o.Tenant, Date: o.Date}}
	trial := bankfile.Batch{Batch: payment.Batch{Tenant: o.Tenant, At: now, Version: store.VersionOf(v)}}
	trial.Debtor, _ = payment.BankOf(v, o.Tenant) // a format that needs it says so
	ready, short, all := o.readyPayouts(v)
	if len(ready)+len(short) == 0 {
		for range payment.RevivedPayouts(v, o.Tenant) {
			return plan, payment.ErrNothingApproved.With(fsm.Text("reason", "Payouts that the restore has revived wait for an operator: see coffer payment waiting."))
		}
		return plan, payment.ErrNothingApproved
	}
	judged := short
	for _, p := range short {
		plan.Unfit = append(plan.Unfit, bankfile.Unfit{Payout: string(p.ID), Reason: uncovered})
	}
	isSelectivePacs := o.Format == bankfile.Pacs008 && trial.Version >= 3
	leavesOut := bankfile.IsPain(o.Format) || isSelectivePacs || checksRoutingNumbers(v)
	if leavesOut {
		slices.Reverse(ready)
		judged = slices.Concat(short, ready)
		trial.Payouts = inClear(v, keys, ready)
		plan.Unfit = append(plan.Unfit, dropUnroutable(v, &trial)...)
		plan.Unfit = append(plan.Unfit, choose(v, &trial, o.Format)...)
	} else {
		trial.Payouts = inClear(v, keys, ready[:min(len(ready), payment.MaxBatch)])
	}
	plan.Omissions = omissionsAfter(v, o.Tenant, judged, plan.Unfit)
	if len(trial.Payouts) == 0 {
		plan.NoneFit = noneFit(plan.Unfit, len(ready) > 0)
		return plan, nil
	}
	plan.Export.Unaddressed = trial.Unaddressed
	if _, err := write(o.Format, &trial); err != nil {
		return plan, err
	}
	plan.Payouts = trial.Payouts
	plan.Left = all - len(trial.Payouts)
	finalized := trial.Version >= 2
	selective := leavesOut || o.Currency != "" || o.ApprovedBy != 0 || o.Payout != ""
	mayListPayouts := finalized || plan.Left > 0
	if selective && mayListPayouts {
		for _, p := range trial.Payouts {
			plan.Export.Only = append(plan.Export.Only, store.ID(p.ID))
		}
	}
	if o.Date == 0 && finalized {
		plan.Export.Date = bankfile.BankingDay(cmp.Or(o.Today, now), trial.Payouts, o.IsClosed)
	}
	return plan, nil
}

// readyPayouts returns the payouts of the order that may go to the bank now, and those that are short, newest
// first. Its count includes those that the order leaves out.
func (o Order) readyPayouts(v *store.View) (ready, short []payment.Payment, all int) {
	payable, isShort := payment.Payable(v, o.Tenant), payment.Short(v, o.Tenant)
	for _, p := range payment.ByStatus(v, o.Tenant, payment.Out, payment.Approved, nil) {
		if !payable(&p) {
			continue
		}
		all++
		inTime := o.ApprovedBy == 0 || p.ApprovedAt <= o.ApprovedBy
		inCurrency := o.Currency == "" || p.Currency == o.Currency
		isMeant := o.Payout == "" || p.ID == o.Payout
		switch {
		case !inTime || !inCurrency || !isMeant:
		case isShort(&p):
			short = append(short, p)
		default:
			ready = append(ready, p)
		}
	}
	return ready, short, all
}

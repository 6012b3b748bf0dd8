package compliance

import (
	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/fsm/product/virtuoz/member"
	"coffer/fsm/product/virtuoz/rbac"
	"coffer/fsm/regulatory"
	"coffer/store"
)

// Rejections of reports.
var (
	ErrNoReport      = fsm.Reject(fsm.NotFound, "regulatory_report_not_found")
	ErrNoTransaction = fsm.Reject(fsm.NotFound, "reported_transaction_not_found")
	ErrSuperseded    = fsm.Reject(fsm.Conflict, "report_superseded")
)

// AddReport records a report, which may take the place of another one.
var AddReport = fsm.Command[regulatory.Filing, regulatory.Report]{
	Name: "compliance.add_report/1", Rejects: rbac.WriteCompliance.Rejections().And(identity.ErrNoUser, ErrNoTransaction, ErrNoReport, ErrSuperseded),
	Words: fsm.Words{Act: "write a compliance report of the type “{Type}”", Group: "customers"},
}

func addReport(ctx *fsm.Context, c regulatory.Filing) (regulatory.Report, error) {
	if err := rbac.WriteCompliance.Require(ctx); err != nil {
		return regulatory.Report{}, err
	}
	if _, known := member.Get(ctx, c.Subject); c.Subject != "" && !known {
		return regulatory.Report{}, identity.ErrNoUser
	}
	for _, id := range c.Transactions {
		if _, known := funds.Get(ctx, id); !known {
			return regulatory.Report{}, ErrNoTransaction
		}
	}
	r := regulatory.Report{ID: ctx.NewID("rpt"), Status: regulatory.Draft, Filing: c, CreatedBy: store.ID(ctx.Actor.ID), CreatedAt: ctx.Now}
	if c.Filed {
		r.Status = regulatory.Filed
	}
	if !legacyHasNoDeadlines(ctx) {
		r.Due = c.DueAt(ctx)
	}
	if c.Filed {
		err := regulatory.Freezing.Fire(ctx, &r)
		if err != nil {
			return regulatory.Report{}, err
		}
	}
	r.Put(ctx)
	if c.Supersedes == "" {
		return r, nil
	}
	return r, supersede(ctx, c.Supersedes, r.ID)
}

// supersede ends a report. For its subject, who may have become an officer, there is none.
func supersede(ctx *fsm.Context, id, by store.ID) error {
	r, ok := regulatory.GetReport(ctx, id)
	if !ok || identity.SamePerson(ctx, r.Filing.Subject, store.ID(ctx.Actor.ID)) {
		return ErrNoReport
	}
	if r.Status == regulatory.Superseded {
		return ErrSuperseded.With(fsm.Text("status", string(r.Status)))
	}
	r.Status, r.SupersededBy = regulatory.Superseded, by
	r.Put(ctx)
	return nil
}

package banklink

import (
	"context"
	"time"

	"coffer/fsm"
	"coffer/fsm/payment/link"
	"coffer/http/service/bank/bankimport"
	"coffer/store"
)

// planLifetime is how long a held file keeps its plan without another dry run, which also keeps the stored plan from expiring.
const planLifetime = 24 * time.Hour

// preview adds to a held file what it would book, for whoever decides on it at another node.
// The file keeps its earlier plan unless it would now book more, so that a request to accept it does not go stale without cause.
// Only with prolong is such a plan stored again, so a new leader writes nothing for it.
func (f *fetcher) preview(ctx context.Context, held *link.File, prolong bool) error {
	var earlier, plan bankimport.Plan
	err := f.view(ctx, func(v *store.View) error {
		listed := link.WaitingFile(v, link.Acceptance{Tenant: held.Tenant, Hash: held.SHA256})
		held.Plan = listed.Plan
		earlier, _, _ = bankimport.ReadPlan(v, f.Personal, listed.Plan, 0, bankimport.WholePlan) // A new one replaces one that is gone.
		return nil
	})
	if err != nil {
		return err
	}
	trial := bankimport.Request{Origin: fsm.Origin{DryRun: true}, SumsOutcomes: true, Planned: &plan}
	would, err := f.importFile(ctx, f.copies.path(heldDir, string(held.SHA256)), trial)
	held.Preview = clip(would.Summary())
	if err != nil {
		held.Preview = "a dry run of its import has failed" // The import itself will say why.
	}
	if earlier != nil && earlier.Allows(plan) {
		if !prolong {
			return nil
		}
		plan = earlier
	}
	held.Plan, err = f.Keep(ctx, link.Operator, plan)
	return err
}

// importAgreed imports a content, tied to its plan if two people have accepted it.
func (f *fetcher) importAgreed(ctx context.Context, path string, h link.Hash) (bankimport.Result, error) {
	var r bankimport.Request
	err := f.view(ctx, func(v *store.View) error {
		r.Follows = link.AgreedPlan(v, f.ref.Tenant, h)
		return nil
	})
	if err != nil {
		return bankimport.Result{}, err
	}
	return f.importFile(ctx, path, r)
}

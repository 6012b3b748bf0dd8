package staff

import (
	"cmp"

	"coffer/fsm/custody"
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/fsm/product/virtuoz/funds"
	"coffer/http/console"
)

// payoutTimeline is the way of a payout to a bank account. Its rail knows it only once it is approved.
func payoutTimeline(v *console.Visit, t *funds.Transaction) (steps console.Timeline) {
	steps.Add(t.CreatedAt, console.Text("Requested by %v", person(v, cmp.Or(t.CreatedBy, t.User))))
	for _, a := range t.Approvals.By {
		steps.Add(a.At, console.Text("%v by %v", console.Words(t.Approvals.Call), person(v, a.User)))
	}
	p, dispatched := payment.Get(v.View, identity.VirtuOZ, t.ID)
	if dispatched {
		return append(steps, v.RailTimeline(&p)...)
	}
	if t.Status != funds.Pending {
		steps.Add(t.UpdatedAt, console.Text("Ended as %v", t.Status))
	}
	return steps
}

// withdrawalTimeline is the way of coins to a chain.
func withdrawalTimeline(v *console.Visit, w *custody.Withdrawal) (steps console.Timeline) {
	steps.Add(w.CreatedAt, console.Text("Requested by %v", person(v, cmp.Or(w.AskedBy, w.User))))
	for _, a := range w.Approvals.By {
		steps.Add(a.At, console.Text("Signed by %v", person(v, a.User)))
	}
	steps.Add(w.SeenAt, "Seen on the chain")
	steps.Add(w.FailedAt, "Failed on the chain")
	if w.Status == custody.Confirmed || w.Status == custody.RolledBack {
		steps.Append(console.Plain(console.Words(w.Status)))
	}
	return steps
}

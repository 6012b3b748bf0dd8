package qpaynet

import (
	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/service/bank/payee"
	"coffer/store"
)

func (a *Area) payoutAdminRoutes() []api.Route {
	return []api.Route{
		api.Get("/admin/payouts", a.allPayouts, api.Spec{Summary: "Payouts of everybody, those that wait first", Auth: api.Bearer, Roles: administrators}),
		api.Get("/admin/payouts/stats", a.payoutStats, api.Spec{Summary: "Payouts by state", Auth: api.Bearer, Roles: administrators}),
		api.Post("/admin/payouts/{id}/approve", a.approvePayout, api.Spec{
			Summary: "Hand a payout to its rail", Auth: api.Bearer, Roles: administrators,
			Rejections: payment.ApprovePayout.Rejects, NotFound: payment.ErrNoPayout,
		}),
		api.Post("/admin/payouts/{id}/mark-paid", a.markPaid, api.Spec{
			Summary: "Confirm by hand that a payout has arrived", Auth: api.Bearer, Roles: administrators, FourEyes: "payout_paid",
			Rejections: payment.SettlePayout.Rejects, NotFound: payment.ErrNoPayout,
		}),
		api.Post("/admin/payouts/{id}/reject", a.rejectPayout, api.Spec{
			Summary: "Give amount and fee back", Description: "Not once a bank has the payout.", Auth: api.Bearer, Roles: administrators,
			Rejections: payment.RejectPayout.Rejects, NotFound: payment.ErrNoPayout,
		}),
	}
}

type reviewedView struct {
	payoutView
	PayeeName  string    `json:"payeeName" doc:"The name that the bank gets; empty if none is known"`
	OwnerID    store.ID  `json:"ownerId"`
	ApprovedBy *store.ID `json:"approvedBy"`
}

// reviewedOf shows a payout to those who decide on it, who have to see where the money
// goes.
func reviewedOf(v *store.View, p *payment.Payment, people *personal.Reader) reviewedView {
	view := reviewedView{payoutView: payoutOf(p, people.Text), PayeeName: payment.Names{State: v, Open: people.Text}.Payee(p), OwnerID: p.Owner}
	view.Destination = people.Text(p.Destination)
	if p.DecidedBy != "" {
		view.ApprovedBy = &p.DecidedBy
	}
	return view
}

type reviewedResponse struct {
	Payouts []reviewedView `json:"payouts"`
	Next    api.Cursor     `json:"nextCursor,omitzero"`
}

func (a *Area) allPayouts(c *api.Call, in payoutsRequest) (reviewedResponse, error) {
	out := reviewedResponse{Payouts: []reviewedView{}}
	err := c.Read(func(v *store.View) error {
		rows := payment.Payouts(v, c.Actor().Tenant, in.After())
		if in.Status != "" {
			rows = payment.PayoutsLike(v, c.Actor().Tenant, states[in.Status][0], in.After())
		}
		page, next := store.Collect(rows, in.Limit)
		people := a.Personal.In(v)
		people.Auditor = identity.Holds(v, c.Actor(), identity.Auditor)
		for _, p := range page {
			out.Payouts = append(out.Payouts, reviewedOf(v, &p, people))
		}
		out.Next = api.Cursor(next)
		return nil
	})
	return out, err
}

type payoutStatsResponse struct {
	Stats payoutSums `json:"stats"`
}

func (a *Area) payoutStats(c *api.Call, _ api.Empty) (out payoutStatsResponse, err error) {
	err = c.Read(func(v *store.View) error {
		out.Stats = sumsOf(v, c.Actor().Tenant)
		return nil
	})
	return out, err
}

type payoutID struct {
	ID store.ID `path:"id" validate:"id"`
}

type approvePayoutRequest struct {
	payoutID
	PayeeName    string         `json:"payeeName,omitempty" mod:"trim" validate:"max=140" doc:"Counts unless the request or a verified identity names the payee"`
	PayeeAddress *payee.Address `json:"payeeAddress,omitempty" doc:"Replaces that of the request. Banks need it for most payouts abroad"`
}

func (a *Area) approvePayout(c *api.Call, in approvePayoutRequest) (statusResponse, error) {
	review := payment.Review{ID: in.ID}
	err := c.Read(func(v *store.View) error {
		p, _ := payment.Get(v, c.Actor().Tenant, in.ID)
		if p.Direction != payment.Out || p.Status != payment.Requested {
			return nil // the command refuses it
		}
		key, err := a.Personal.Find(v, p.Owner)
		if err != nil {
			return err
		}
		names := payment.Names{State: v, Open: a.Personal.In(v).Text} // what staff have asked for is not under the owner's key
		review.Payee = key.Seal(names.Real(p.Tenant, p.Owner, in.PayeeName))
		if in.PayeeAddress != nil {
			review.Address = personal.SealValue(key, in.PayeeAddress.Stored())
		}
		p.Out.Name = p.NameOnApproval(v, review.Payee)
		return requireName(v, p.Method, names.Open(p.Destination), names.Payee(&p))
	})
	if err != nil {
		return statusResponse{}, err
	}
	p, err := payment.ApprovePayout.Submit(c, a.Proposer, review)
	return statusResponse{OK: true, Status: words[p.Status]}, inWords(err)
}

type paidRequest struct {
	payoutID
	ExternalRef string `json:"externalRef,omitempty" mod:"trim" validate:"max=200" doc:"The bank's id of the transfer"`
}

type paidResponse struct {
	statusResponse
	ExternalRef *string `json:"externalRef"`
}

func (a *Area) markPaid(c *api.Call, in paidRequest) (paidResponse, error) {
	p, err := payment.SettlePayout.Submit(c, a.Proposer, payment.Review{ID: in.ID, External: in.ExternalRef})
	out := paidResponse{statusResponse: statusResponse{OK: true, Status: words[p.Status]}}
	if p.External != "" {
		out.ExternalRef = &p.External
	}
	return out, inWords(err)
}

type rejectPayoutRequest struct {
	payoutID
	Reason string `json:"reason,omitempty" mod:"trim" validate:"max=200" doc:"The owner reads it"`
}

func (a *Area) rejectPayout(c *api.Call, in rejectPayoutRequest) (statusResponse, error) {
	reason := ""
	err := c.Read(func(v *store.View) error {
		p, _ := payment.Get(v, c.Actor().Tenant, in.ID)
		key, err := a.Personal.Find(v, p.Owner) // whom it is about
		if err == nil {
			reason = key.Seal(in.Reason)
		}
		return err
	})
	if err != nil {
		return statusResponse{}, err
	}
	p, err := payment.RejectPayout.Submit(c, a.Proposer, payment.Review{ID: in.ID, Reason: reason})
	return statusResponse{OK: true, Status: words[p.Status]}, inWords(err)
}

package qpaynet

import (
	"coffer/fsm/payment"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/store"
)

func (a *Area) unmatchedRoutes() []api.Route {
	return []api.Route{
		api.Get("/admin/unmatched", a.allUnmatched, api.Spec{
			Summary: "Money that has come and nobody was credited for", Auth: api.Bearer, Roles: administrators,
			Description: "A bank transfer is credited by /admin/deposits/{id}/confirm, a card payment goes back at Stripe. Whatever else is done about it ends here.",
		}),
		api.Post("/admin/unmatched/{id}/end", a.endUnmatched, api.Spec{
			Summary: "Say what was done about such money", Auth: api.Bearer, Roles: administrators, FourEyes: "unmatched",
			Description: "No balance changes: it was sent back, or is sent in another way.",
			Rejections:  payment.EndUnmatched.Rejects, NotFound: payment.ErrNoUnmatched,
		}),
	}
}

// The states of such money on the wire.
const (
	waitingWord = "waiting"
	endedWord   = "ended"
)

type unmatchedRequest struct {
	wire.Page
	Status string `query:"status" validate:"omitempty,oneof=waiting ended" doc:"waiting when empty"`
}

type unmatchedView struct {
	ID          store.ID `json:"id"`
	Provider    string   `json:"provider"`
	ExternalRef string   `json:"externalRef" doc:"The provider's id of it"`
	wire.AmountSum
	Currency  string    `json:"currency"`
	Problem   string    `json:"problem" doc:"Why nobody was credited"`
	Reference *string   `json:"reference" doc:"Of a bank transfer"`
	DepositID *store.ID `json:"depositId" doc:"Checkout that it seems to be for"`
	OwnerID   *store.ID `json:"ownerId" doc:"Of the checkout"`
	Status    string    `json:"status" validate:"oneof=waiting ended"`
	CreatedAt api.Time  `json:"createdAt"`
	EndedAt   api.Time  `json:"endedAt" nullable:"true"`
	EndedBy   *store.ID `json:"endedBy" doc:"null if the provider has taken it back"`
	Reason    *string   `json:"reason" doc:"Given at the end"`

	FailureReason string `json:"failureReason,omitzero" doc:"Stripe's reason why a refund has failed"`
}

type unmatchedResponse struct {
	Items []unmatchedView `json:"items"`
	Next  api.Cursor      `json:"nextCursor,omitzero"`
}

func (a *Area) allUnmatched(c *api.Call, in unmatchedRequest) (out unmatchedResponse, err error) {
	err = c.Read(func(v *store.View) error {
		page, next := store.Collect(payment.AllUnmatched(v, c.Actor().Tenant, in.Status != endedWord, in.After()), in.Limit)
		people := a.Personal.In(v)
		out.Items, out.Next = make([]unmatchedView, len(page)), api.Cursor(next)
		for i := range page {
			p, _ := payment.Get(v, page[i].Tenant, page[i].Payment)
			out.Items[i] = unmatchedOf(&page[i], p.Owner, people)
			out.Items[i].FailureReason = failureReason(v, &p, &page[i])
		}
		return nil
	})
	return out, err
}

func unmatchedOf(u *payment.Unmatched, owner store.ID, people *personal.Reader) unmatchedView {
	view := unmatchedView{
		ID: u.ID, Provider: u.Rail, ExternalRef: u.External, AmountSum: wire.AmountSum(wire.In(u.Currency, u.Amount)), Currency: u.Currency,
		Problem: u.Reason, Reference: given(u.Reference), DepositID: given(u.Payment), OwnerID: given(owner), Status: waitingWord,
		CreatedAt: api.Time(u.At), EndedAt: api.Time(u.EndedAt), EndedBy: given(u.EndedBy), Reason: given(people.Text(u.Ending)),
	}
	if !u.Waits() {
		view.Status = endedWord
	}
	return view
}

type endRequest struct {
	ID     store.ID `path:"id" validate:"id"`
	Reason string   `json:"reason" mod:"trim" validate:"required,min=5,max=500"`
}

func (a *Area) endUnmatched(c *api.Call, in endRequest) (statusResponse, error) {
	reason, err := a.memo(c, in.Reason)
	if err != nil {
		return statusResponse{}, err
	}
	_, err = payment.EndUnmatched.Submit(c, a.Proposer, payment.Ending{ID: in.ID, Reason: reason})
	return statusResponse{OK: true, Status: endedWord}, err
}

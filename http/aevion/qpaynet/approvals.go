package qpaynet

import (
	"cmp"
	"encoding/json/jsontext"
	"encoding/json/v2"

	"coffer/fsm/approval"
	"coffer/fsm/clerk"
	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/payment"
	"coffer/fsm/payment/unclaimed"
	"coffer/fsm/product/aevion/donation"
	"coffer/fsm/screening"
	"coffer/http/aevion/wire"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/store"
)

// deciders find wishes here, each those that their own role covers.
var deciders = []string{identity.MoneyAdmin, identity.QGoodAdmin}

// approvalRoutes answer what the acts of other routes answer, too.
func (a *Area) approvalRoutes(others []api.Route) []api.Route {
	acts := donation.DisburseCampaign.Rejects.And(donation.RefundDonation.Rejects...)
	for _, route := range others {
		if route.Spec.FourEyes != "" {
			acts = acts.And(route.Spec.Rejections...)
		}
	}
	return []api.Route{
		api.Get("/admin/approvals", a.approvals, api.Spec{
			Summary: "What waits for a second person, or was decided", Auth: api.Bearer, Roles: deciders,
		}),
		api.Post("/admin/approvals/{id}/approve", a.approve, api.Spec{
			Summary: "Let happen what somebody else has asked for", Auth: api.Bearer, Roles: deciders,
			Description: "Its checks run now. A refusal has the status of the act, which goes on waiting.",
			Rejections:  approval.ApproveWish.Rejects, NotFound: approval.ErrNotFound, Acts: acts,
		}),
		api.Post("/admin/approvals/{id}/reject", a.rejectWish, api.Spec{
			Summary: "Refuse what somebody else has asked for", Auth: api.Bearer, Roles: deciders,
			Rejections: approval.RejectWish.Rejects, NotFound: approval.ErrNotFound, Unknown: api.AcceptUnknown,
		}),
	}
}

type approvalsRequest struct {
	wire.Page
	Status approval.Status `query:"status" validate:"omitempty,oneof=waiting approved rejected expired" doc:"waiting when empty"`
}

type wishView struct {
	ID        store.ID        `json:"id"`
	Kind      string          `json:"kind"`
	Request   *api.Asked      `json:"request" doc:"null once whoever has sent it has left"`
	Payout    *reviewedView   `json:"payout,omitzero" doc:"That it is about"`
	Status    approval.Status `json:"status"`
	AskedBy   store.ID        `json:"askedBy"`
	CreatedAt api.Time        `json:"createdAt"`
	ExpiresAt api.Time        `json:"expiresAt"`
	DecidedBy *store.ID       `json:"decidedBy"`
	DecidedAt api.Time        `json:"decidedAt" nullable:"true"`
	Result    jsontext.Value  `json:"result,omitzero" validate:"object" doc:"What the act has answered"`
}

type approvalsResponse struct {
	Items []wishView `json:"items"`
	Next  api.Cursor `json:"nextCursor,omitzero"`
}

func (a *Area) approvals(c *api.Call, in approvalsRequest) (approvalsResponse, error) {
	out := approvalsResponse{Items: []wishView{}}
	var results [][]byte
	err := c.Read(func(v *store.View) error {
		who, people := c.Actor(), a.Personal.In(v)
		people.Auditor = identity.Holds(v, who, identity.Auditor)
		var last store.Cursor
		examined := 0
		for cursor, w := range approval.In(v, who.Tenant, cmp.Or(in.Status, approval.Waiting), in.After()) {
			if len(out.Items) == in.Limit || examined == ledger.MaxExamined {
				out.Next = api.Cursor(last)
				break
			}
			examined++
			last = append(last[:0], cursor...)
			if !ofConsole(&w) && (people.Auditor || identity.Holds(v, who, w.Act.Roles...)) {
				view := wishOf(&w, people)
				view.Payout = payoutOfWish(v, &w, people)
				out.Items, results = append(out.Items, view), append(results, w.Result)
			}
		}
		c.Examined(examined)
		return nil
	})
	for i, result := range results {
		if asked := out.Items[i].Request; asked != nil && len(result) > 0 && err == nil {
			out.Items[i].Result, err = c.Answered(result, *asked)
		}
	}
	return out, err
}

// ofConsole tells a wish that no route here has made. The console shows its facts, and decides it.
func ofConsole(w *approval.Wish) bool {
	return w.Act.Command == payment.ClearLine.Name || w.Act.Command == screening.Decide.Name || w.Act.Command == clerk.Do.Name || unclaimed.AccountIn(w.Act) != ""
}

func wishOf(w *approval.Wish, people *personal.Reader) wishView {
	view := wishView{
		ID: w.ID, Kind: w.Act.Kind, Request: askedOf(w, people), Status: w.Status, AskedBy: w.AskedBy,
		CreatedAt: api.Time(w.CreatedAt), ExpiresAt: api.Time(w.ExpiresAt), DecidedAt: api.Time(w.DecidedAt),
	}
	if w.DecidedBy != "" {
		view.DecidedBy = &w.DecidedBy
	}
	return view
}

// payoutOfWish is the payout that somebody has confirmed by hand: the second person looks
// for it on the bank's statement.
func payoutOfWish(v *store.View, w *approval.Wish, people *personal.Reader) *reviewedView {
	if w.Act.Command != payment.SettlePayout.Name {
		return nil
	}
	var review payment.Review
	if err := store.Decode(w.Act.Payload, &review); err != nil {
		store.Corrupt("approval.wishes", []byte(w.ID), err)
	}
	p, _ := payment.Get(v, w.Tenant, review.ID)
	view := reviewedOf(v, &p, people)
	return &view
}

// askedOf is what the client has sent. It is gone with whoever has sent it.
func askedOf(w *approval.Wish, people *personal.Reader) *api.Asked {
	text := people.Text(w.Act.Request)
	if text == "" {
		return nil
	}
	asked := new(api.Asked)
	if err := json.Unmarshal([]byte(text), asked); err != nil {
		store.Corrupt("approval.wishes", []byte(w.ID), err)
	}
	return asked
}

type decideRequest struct {
	ID store.ID `path:"id" validate:"id"`
}

type approvedResponse struct {
	OK     bool            `json:"ok"`
	Status approval.Status `json:"status"`
	Result jsontext.Value  `json:"result" validate:"object" doc:"What the act has answered"`
}

func (a *Area) approve(c *api.Call, in decideRequest) (approvedResponse, error) {
	var asked *api.Asked
	err := c.Read(func(v *store.View) error {
		w, _ := approval.Get(v, c.Actor().Tenant, in.ID)
		if ofConsole(&w) {
			return approval.ErrNotFound
		}
		asked = askedOf(&w, a.Personal.In(v))
		return nil
	})
	if err == nil && asked == nil { // the log says why not
		_, err = approval.ApproveWish.Submit(c, a.Proposer, approval.Decide{ID: in.ID})
	}
	if err != nil {
		return approvedResponse{}, err
	}
	result, err := c.Approve(a.Proposer, in.ID, *asked)
	return approvedResponse{OK: true, Status: approval.Approved, Result: result}, err
}

type refuseRequest struct {
	decideRequest
	Reason string `json:"reason,omitempty" mod:"trim" validate:"max=500"`
}

func (a *Area) rejectWish(c *api.Call, in refuseRequest) (statusResponse, error) {
	reason, err := a.memo(c, in.Reason)
	if err != nil {
		return statusResponse{}, err
	}
	done, err := approval.RejectWish.Submit(c, a.Proposer, approval.Decide{ID: in.ID, Reason: reason})
	return statusResponse{OK: true, Status: string(done.Status)}, err
}

type statusResponse struct {
	OK     bool   `json:"ok"`
	Status string `json:"status"`
}

package operator

import (
	"net/http"

	"coffer/fsm/identity"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/http/qash/wire"
	"coffer/store"
)

func (a *area) partnerRoutes() []api.Route {
	return []api.Route{
		api.Post("/partners", a.addPartner, api.Spec{Summary: "Create a partner", Auth: wire.Operator, Status: http.StatusCreated, Unknown: api.IgnoreUnknown}),
		api.Get("/partners", a.partners, api.Spec{Summary: "List partners, oldest first", Auth: wire.Operator}),
		api.Put("/partners/{partnerId}/status", a.setPartnerStatus, api.Spec{
			Summary: "Suspend or reinstate a partner", Auth: wire.Operator, NotFound: identity.ErrNoPartner,
			Description: "No key of a suspended partner holds. Its payouts that are not at the bank yet wait until it is reinstated.", Unknown: api.IgnoreUnknown,
		}),
	}
}

type partner struct {
	ID        store.ID `json:"id"`
	Name      string   `json:"name"`
	Status    string   `json:"status" validate:"oneof=active suspended"`
	Reference string   `json:"reference" doc:"What it writes on its transfers"`
	CreatedAt api.Time `json:"createdAt"`
}

func partnerOf(t identity.Tenant) partner {
	p := partner{t.ID, t.Name, "active", payment.PayInReference(t), api.Time(t.CreatedAt)}
	if t.SuspendedAt != 0 {
		p.Status = "suspended"
	}
	return p
}

type onePartner struct {
	Partner partner `json:"partner"`
}

type partnerRequest struct {
	Name string `json:"name" mod:"trim" validate:"required,max=200"`
}

func (a *area) addPartner(c *api.Call, in partnerRequest) (wire.Data[onePartner], error) {
	t, err := identity.AddPartner.Submit(c, a.Proposer, identity.NewPartner{Name: in.Name})
	return wire.OK(onePartner{partnerOf(t)}), err
}

type partnerList struct {
	Partners []partner  `json:"partners"`
	Next     api.Cursor `json:"nextCursor,omitzero"`
}

func (a *area) partners(c *api.Call, in wire.Page) (wire.Data[partnerList], error) {
	var out partnerList
	err := c.Read(func(v *store.View) error {
		out.Partners, out.Next = api.List(identity.Partners(v, identity.Qash, in.Cursor.Store()), in.Limit, partnerOf)
		return nil
	})
	return wire.OK(out), err
}

type ofPartner struct {
	Partner store.ID `path:"partnerId" validate:"id"`
}

type partnerStatusRequest struct {
	ofPartner
	Status string `json:"status" validate:"required,oneof=active suspended"`
}

// AcceptsUnknown lets nothing stand in the way of a suspension.
func (in *partnerStatusRequest) AcceptsUnknown([]string) bool { return in.Status == "suspended" }

func (a *area) setPartnerStatus(c *api.Call, in partnerStatusRequest) (wire.Data[onePartner], error) {
	t, err := identity.SuspendPartner.Submit(c, a.Proposer, identity.PartnerChange{Partner: in.Partner, Suspend: in.Status == "suspended"})
	return wire.OK(onePartner{partnerOf(t)}), err
}

package inquiry

import (
	"coffer/fsm"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/outbox"
	"coffer/http/api"
	"coffer/http/qash/wire"
	"coffer/store"
)

func statusRoutes() []api.Route {
	return []api.Route{api.Get("/kyc/status", status, api.Spec{
		Summary: "How far the user's latest identity check has come", Auth: wire.AnyUser, AnyStatus: true, Rejections: fsm.Rejections{kyc.ErrNoCase},
	})}
}

type statusView struct {
	Status    string   `json:"status" validate:"oneof=created manual_review approved failed"`
	RawStatus string   `json:"rawStatus" doc:"The same"`
	ID        store.ID `json:"inquiryId"`
	UpdatedAt api.Time `json:"updatedAt"`
}

func statusOf(id store.ID, s kyc.Status, since store.Time) statusView {
	return statusView{wire.KYCWords[s], wire.KYCWords[s], id, api.Time(since)}
}

func status(c *api.Call, _ api.Empty) (wire.Data[statusView], error) {
	var k kyc.Case
	err := c.Read(func(v *store.View) error {
		if k = kyc.Of(v, c.Actor().Tenant, store.ID(c.Actor().ID)); k.Status == kyc.None {
			return kyc.ErrNoCase
		}
		return nil
	})
	return wire.OK(statusOf(k.ID, k.Status, k.UpdatedAt())), err
}

// update is the data of kyc.updated. It names the user, since no token does.
type update struct {
	statusView
	User store.ID `json:"userId"`
}

// tell says how an inquiry stood at the time of an event.
func tell(_ *store.View, e outbox.Event) []api.Message {
	then := statusOf(store.ID(e.Text("case")), kyc.Status(e.Text("status")), e.At)
	return []api.Message{{User: e.Users[0], Type: "kyc.updated", Data: update{then, e.Users[0]}}}
}

// describedEvents are the webhooks of this package, for the OpenAPI document.
var describedEvents = []api.Event{
	{Name: "KYC", Summary: "An identity check has another status", Data: update{}, Types: []string{"kyc.updated"}},
}

package qmaskcard

import (
	"coffer/fsm/outbox"
	"coffer/fsm/product/aevion/mask"
	"coffer/http/api"
	"coffer/store"
)

const revoked = "mask.revoked"

// tellIssued tells an owner of a new mask, as it was then.
func (a *Area) tellIssued(v *store.View, e outbox.Event) []api.Message {
	m := mask.OfEvent(v, &e)
	m.RevokedAt = 0
	return []api.Message{{User: m.Owner, Type: "mask.created", Data: maskOf(&m, &mask.Usage{}, e.At, a.Personal.In(v).Text)}}
}

// tellRevoked tells an owner that a mask has ended.
func (a *Area) tellRevoked(v *store.View, e outbox.Event) []api.Message {
	m := mask.OfEvent(v, &e)
	return []api.Message{{User: m.Owner, Type: revoked, Data: a.endOf(v, &m, e.At)}}
}

func (a *Area) endOf(v *store.View, m *mask.Card, at store.Time) maskView {
	used := mask.UsageOf(v, m.ID)
	return maskOf(m, &used, at, a.Personal.In(v).Text)
}

// tellCharge tells the owner of a mask of a charge, and of the end of the mask if it was
// for one payment.
func (a *Area) tellCharge(v *store.View, e outbox.Event) []api.Message {
	c := mask.ChargeOfEvent(v, &e)
	told := []api.Message{{User: c.Owner, Type: "charge." + string(c.Status()), Data: chargeOf(&c, c.Owner, a.Personal.In(v).Text)}}
	if c.Ended {
		m, _ := mask.Owned(v, c.Owner, c.Card)
		told = append(told, api.Message{User: c.Owner, Type: revoked, Data: a.endOf(v, &m, e.At)})
	}
	return told
}

// describedEvents are the webhooks of this package, for the OpenAPI document.
var describedEvents = []api.Event{
	{Name: "Mask", Summary: "A mask was issued or has ended", Data: maskView{}, Types: []string{"mask.created", revoked}},
	{Name: "Charge", Summary: "A charge was decided", Data: chargeView{}, Types: []string{"charge.authorized", "charge.declined"}},
}

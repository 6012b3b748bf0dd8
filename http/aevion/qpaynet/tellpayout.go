package qpaynet

import (
	"coffer/fsm/outbox"
	"coffer/fsm/payment"
	"coffer/http/api"
	"coffer/store"
)

// tellPayout tells the owner of a payout how far it has come. The types are the names of the events.
func (a *Area) tellPayout(v *store.View, e outbox.Event) []api.Message {
	p := payment.OfEvent(v, &e)
	return []api.Message{{User: p.Owner, Type: e.Kind, Data: payoutOf(&p, a.Personal.In(v).Text)}}
}

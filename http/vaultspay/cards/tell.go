package cards

import (
	"strings"

	"coffer/fsm/outbox"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/http/api"
	"coffer/http/vaultspay/carddata"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

type cardEvent struct {
	Status *statusChange  `json:"status,omitempty"`
	Card   carddata.Brief `json:"card"`
}

type statusChange struct {
	Previous *labelled `json:"previous"`
	Current  labelled  `json:"current"`
	Reason   string    `json:"reason"`
}

type labelled struct {
	Code  string `json:"code"`
	Label string `json:"label"`
}

func label(status string) labelled { return labelled{status, labels[issuing.Status(status)]} }

func (a *area) tellStatus(v *store.View, e outbox.Event) []api.Message {
	change := statusChange{wire.OrNull(label(e.Text("previous"))), label(e.Text("current")), a.Personal.In(v).Text(e.Text("reason"))}
	return tell(v, e, "card.status."+strings.ToLower(change.Current.Code), &change)
}

func tellPIN(v *store.View, e outbox.Event) []api.Message { return tell(v, e, "card.pin_set", nil) }

func tell(v *store.View, e outbox.Event, kind string, change *statusChange) []api.Message {
	number, _ := e.Number("card")
	card, _ := issuing.Get(v, e.Tenant, uint64(number))
	card.Type = issuing.Type(e.Text("type")) // it may have been converted since
	return []api.Message{{User: card.User, Type: kind, Data: cardEvent{change, carddata.BriefOf(&card)}}}
}

// describedEvents are the webhooks of this package, for the OpenAPI document.
var describedEvents = []api.Event{
	{
		Name: "Card", Summary: "A card has another status or PIN", Data: cardEvent{},
		Types: []string{
			"card.status.pending", "card.status.issuance_in_progress", "card.status.pending_verification", "card.status.active",
			"card.status.freeze", "card.status.block", "card.status.closed", "card.status.expired", "card.pin_set",
		},
	},
}

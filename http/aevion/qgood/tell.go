package qgood

import (
	"coffer/fsm/outbox"
	"coffer/fsm/product/aevion/donation"
	"coffer/http/api"
	"coffer/store"
)

// tellCampaign tells an organizer that the campaign was approved.
func (a *Area) tellCampaign(v *store.View, e outbox.Event) []api.Message {
	c, _, _ := donation.OfEvent(v, &e)
	return []api.Message{{User: c.Organizer, Type: e.Kind, Data: campaignOf(&c, a.Personal.In(v).Text)}}
}

// tellDonation tells donor and organizer of a donation, and the organizer once that the
// target is reached.
func (a *Area) tellDonation(v *store.View, e outbox.Event) []api.Message {
	c, d, reached := donation.OfEvent(v, &e)
	people := a.Personal.In(v)
	told := []api.Message{{User: c.Organizer, Type: e.Kind, Data: donationOf(v, &d, people)}}
	if d.Donor != c.Organizer {
		told = append(told, api.Message{User: d.Donor, Type: e.Kind, Data: told[0].Data})
	}
	if reached {
		told = append(told, api.Message{User: c.Organizer, Type: "campaign.goal_reached", Data: campaignOf(&c, people.Text)})
	}
	return told
}

// describedEvents are the webhooks of this package, for the OpenAPI document.
var describedEvents = []api.Event{
	{
		Name: "Campaign", Summary: "A campaign was approved or has reached its goal", Data: campaignView{},
		Types: []string{"campaign.approved", "campaign.goal_reached"},
	},
	{Name: "Donation", Summary: "A donation has arrived", Data: donationView{}, Types: []string{"donation.received"}},
}

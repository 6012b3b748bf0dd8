package dev

import "coffer/http/api"

// introduce says why the tour turns to one of the payment APIs. It says nothing for an API without a tour.
func (t *tour) introduce(surface *api.Surface) {
	if len(surface.Tour) == 0 {
		return
	}
	if t.kept[api.LedgerKeyName] != "" {
		t.say("That was the ledger API, which is all that you need for a product of your own.")
	}
	t.say("The tour now turns to %s, to show a ready-made payment API on the same node. It has its own users and money.", surface.Title)
}

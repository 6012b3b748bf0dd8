package console

import (
	"coffer/fsm/payment"
	"coffer/store"
)

// AddressFields ask for the postal address that a request has in a member. All may stay empty.
func AddressFields(member string) []Field {
	return []Field{
		{Name: member + ".street", Label: "Street", Optional: true},
		{Name: member + ".building", Label: "Building number", Optional: true},
		{Name: member + ".postcode", Label: "Postcode", Optional: true},
		{Name: member + ".town", Label: "Town", Optional: true, Hint: "Banks need town and country for most payments abroad."},
		{Name: member + ".country", Label: "Country", Optional: true, Hint: "Two capital letters, such as DE."},
	}
}

// CheckLeftOut says on the card of a payout why an export has left it out, if one has.
func (v *Visit) CheckLeftOut(platform string, payout store.ID, c *Card) {
	cause, left := payment.CauseOfOmission(v.View, platform, payout)
	c.Check(left, Text("The export has left it out, because it %v", cause), "")
}

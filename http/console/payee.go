package console

import (
	"coffer/fsm/payment"
	"coffer/store"
)

// AddressFields returns the form fields for a postal address. The argument member names the JSON field of the request that
// holds the address. All fields are optional.
func AddressFields(member string) []Field {
	return []Field{
		{Name: member + ".street", Label: "Street", Optional: true},
		{Name: member + ".building", Label: "Building number", Optional: true},
		{Name: member + ".postcode", Label: "Postcode", Optional: true},
		{Name: member + ".town", Label: "Town", Optional: true, Hint: "Banks need town and country for most payments abroad."},
		{Name: member + ".country", Label: "Country", Optional: true, Hint: "Two capital letters, such as DE."},
	}
}

// CheckLeftOut adds a warning to the Card of a payout if an export has left the payout out of its bank file, with the cause.
func (v *Visit) CheckLeftOut(platform string, payout store.ID, c *Card) {
	cause, left := payment.CauseOfOmission(v.View, platform, payout)
	c.Check(left, Text("This payout was left out of the payout file, because it %v", cause), "")
}

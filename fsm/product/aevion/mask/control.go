package mask

import (
	"slices"

	"coffer/fsm"
)

// Fact is something that is known of a charge, and that a control may ask for.
type Fact string

// The facts. Names of merchants and categories are keyed hashes.
const (
	Merchant Fact = "merchant"
	Category Fact = "category"
	Country  Fact = "country"
	Channel  Fact = "channel" // such as online
)

// Control lets a card pay only where a fact has one of some values.
type Control struct {
	Fact   Fact     `cbor:"1,keyasint"`
	Values []string `cbor:"2,keyasint"`
	Shown  string   `cbor:"3,keyasint,omitempty"` // the values for the owner, encrypted
}

// facts say where a fact of a charge stands, and how a control refuses another value.
var facts = []struct {
	fact    Fact
	of      func(*Order) string
	refusal *fsm.Rejection
}{
	{Merchant, func(o *Order) string { return o.Merchant.Hash }, ErrMerchant},
	{Category, func(o *Order) string { return o.Category.Hash }, ErrCategory},
	{Country, func(o *Order) string { return o.Country }, ErrCountry},
	{Channel, func(o *Order) string { return o.Channel }, ErrChannel},
}

// forbids returns how the first control refuses a charge that does not hold, in the order
// of facts; nil if all hold.
func (t *Terms) forbids(o *Order) *fsm.Rejection {
	for _, f := range facts {
		for _, c := range t.Controls {
			if c.Fact == f.fact && !slices.Contains(c.Values, f.of(o)) {
				return f.refusal
			}
		}
	}
	return nil
}

// Shown returns the values of the control of a fact as the owner reads them, encrypted;
// empty without one.
func (t *Terms) Shown(of Fact) string {
	for _, c := range t.Controls {
		if c.Fact == of {
			return c.Shown
		}
	}
	return ""
}

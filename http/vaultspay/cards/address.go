package cards

import (
	"encoding/json"

	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/product/vaultspay/issuing"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/vaultspay/atlas"
	"coffer/http/vaultspay/person"
	"coffer/store"
)

// shippingAddress is where plastic goes. State holds it encrypted.
type shippingAddress struct {
	Country    string   `json:"country" validate:"required" doc:"ISO 3166-1 alpha-3"`
	State      string   `json:"state" mod:"trim" validate:"required,max=120"`
	City       string   `json:"city" mod:"trim" validate:"required,max=120"`
	Line1      string   `json:"addressLine1" mod:"trim" validate:"required,max=120"`
	Line2      *string  `json:"addressLine2,omitempty" mod:"trim" validate:"max=120"`
	PostalCode string   `json:"postalCode" mod:"trim" validate:"required,max=120"`
	Type       string   `json:"type" validate:"required,oneof=MAILING RESIDENTIAL BUSINESS BILLING OTHER"`
	Longitude  api.JSON `json:"longitude,omitempty" holds:"number string" doc:"Degrees, as a number or a string"`
	Latitude   api.JSON `json:"latitude,omitempty" holds:"number string" doc:"Likewise"`
}

// Check wants a place on earth.
func (s *shippingAddress) Check() *api.Violation {
	if !atlas.IsCountry(s.Country) {
		return &api.Violation{Field: "country", Reason: "must be a code of ISO 3166-1 alpha-3"}
	}
	return person.CheckCoordinates(s.Longitude, s.Latitude)
}

// addressOf is nil once the holder is erased.
func addressOf(t texts, c *issuing.Card) (s *shippingAddress) {
	if json.Unmarshal([]byte(t.Text(c.Plastic.Address)), &s) != nil {
		return nil
	}
	return s
}

// recordedAddress copies one from the KYC record of a card's holder.
func recordedAddress(v *store.View, people *personal.Reader, c *issuing.Card, id uint64) (*shippingAddress, error) {
	h, _ := holder.Get(v, c.Tenant, c.Holder)
	a, found := person.AddressOf(people, h.Profile(v), id)
	if !found {
		return nil, api.Invalid("addressId", "does not exist")
	}
	s := &shippingAddress{
		Country: a.CountryCode, State: a.StateName, City: a.CityName, Line1: a.Line1, Line2: a.Line2,
		Type: a.Type, Longitude: a.Longitude, Latitude: a.Latitude,
	}
	if a.PostalCode != nil {
		s.PostalCode = *a.PostalCode
	}
	return s, nil
}

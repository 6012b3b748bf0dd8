package person

import (
	"coffer/fsm/product/vaultspay/holder"
	"coffer/http/api"
	"coffer/http/vaultspay/atlas"
)

// Named is a place by id and name.
type Named struct {
	ID   uint64 `json:"id"`
	Name string `json:"name"`
}

// Location is a city with its state and country. An address keeps their names, so a newer
// atlas does not change what was verified.
type Location struct {
	Country     Named  `json:"country"`
	State       Named  `json:"state"`
	City        Named  `json:"city"`
	CountryCode string `json:"countryCode"`
}

// Locate refuses ids that do not belong together.
func Locate(countryID, stateID, cityID uint64) (Location, error) {
	country, ok := atlas.FindCountry(countryID)
	if !ok {
		return Location{}, api.Invalid("countryId", "does not exist")
	}
	state, _ := atlas.FindState(stateID)
	if state.Parent != country.ID {
		return Location{}, api.Invalid("stateId", "is not a state of this country")
	}
	city, ok := atlas.FindCity(state, cityID)
	if !ok {
		return Location{}, api.Invalid("cityId", "is not a city of this state")
	}
	return Location{Named{country.ID, country.Name}, Named{state.ID, state.Name}, Named{city.ID, city.Name}, country.ISO3}, nil
}

// Address is one of a KYC record.
type Address struct {
	ID        uint64 `json:"id"`
	Type      string `json:"type"`
	CountryID uint64 `json:"countryId"`
	StateID   uint64 `json:"stateId"`
	CityID    uint64 `json:"cityId"`
	Location
	StateName  string   `json:"stateName"`
	CityName   string   `json:"cityName"`
	Line1      string   `json:"addressLine1"`
	Line2      *string  `json:"addressLine2"`
	PostalCode *string  `json:"postalCode"`
	Longitude  api.JSON `json:"longitude,omitempty" holds:"number string" doc:"A number or a string of one, if and as it was sent"`
	Latitude   api.JSON `json:"latitude,omitempty" holds:"number string" doc:"Likewise"`
	Status     bool     `json:"status"`
}

// ReadAddress reads one.
func ReadAddress(people Texts, stored holder.Address) Address {
	a := open(people, stored.Fields, Address{ID: stored.Number, Type: stored.Type, Status: true})
	a.CountryID, a.StateID, a.CityID, a.StateName, a.CityName = a.Country.ID, a.State.ID, a.City.ID, a.State.Name, a.City.Name
	return a
}

// AddressOf reads the address of a profile that has an id.
func AddressOf(people Texts, p holder.Profile, id uint64) (Address, bool) {
	for _, stored := range p.Addresses {
		if stored.Number == id {
			return ReadAddress(people, stored), true
		}
	}
	return Address{}, false
}

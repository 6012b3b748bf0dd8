package users

import (
	"cmp"

	"coffer/fsm/product/vaultspay/holder"
	"coffer/http/api"
	"coffer/http/vaultspay/person"
	"coffer/http/vaultspay/wire"
)

func (a *area) addressRoutes() []api.Route {
	return []api.Route{
		wire.Saying(wire.Words{holder.ErrStated: wire.DuplicateResource.At("type", "exists already")},
			api.Post("/kyc/addresses", a.addAddress, api.Spec{
				Summary: "Send an address of a user, one of each type", Scope: wire.Issuing, Rejections: stating, Unknown: api.IgnoreUnknown,
			})),
		api.Patch("/kyc/addresses", a.amendAddress, api.Spec{Summary: "Change the address of a type", Scope: wire.Issuing, Rejections: amending, Unknown: api.IgnoreUnknown}),
	}
}

type ofAddress struct {
	ofUser
	Type string `json:"type" validate:"required,oneof=MAILING RESIDENTIAL BUSINESS BILLING OTHER"`
}

type addressExtras struct {
	Line2      *string  `json:"addressLine2,omitempty" mod:"trim" validate:"max=120"`
	PostalCode *string  `json:"postalCode,omitempty" mod:"trim" validate:"max=120"`
	Longitude  api.JSON `json:"longitude,omitempty" holds:"number string" doc:"Degrees, as a number or a string"`
	Latitude   api.JSON `json:"latitude,omitempty" holds:"number string" doc:"Likewise"`
	Status     *bool    `json:"status,omitempty"`
}

// Check wants coordinates on earth.
func (e *addressExtras) Check() *api.Violation {
	return person.CheckCoordinates(e.Longitude, e.Latitude)
}

type addressRequest struct {
	ofAddress
	Country wire.ID `json:"countryId" validate:"required"`
	State   wire.ID `json:"stateId" validate:"required"`
	City    wire.ID `json:"cityId" validate:"required"`
	Line1   *string `json:"addressLine1" mod:"trim" validate:"required,min=1,max=120"`
	addressExtras
}

type addressChange struct {
	ofAddress
	Country wire.ID `json:"countryId,omitempty"`
	State   wire.ID `json:"stateId,omitempty"`
	City    wire.ID `json:"cityId,omitempty"`
	Line1   *string `json:"addressLine1,omitempty" mod:"trim" validate:"min=1,max=120"`
	addressExtras
}

// addressFields are what is stored of a change. A location is stored whole or not at all.
type addressFields struct {
	*person.Location
	Line1 *string `json:"addressLine1"`
	addressExtras
}

type addressView struct {
	person.Address
	UserID uint64 `json:"userId"`
}

func (a *area) addAddress(c *api.Call, in addressRequest) (addressView, error) {
	return a.stateAddress(c, addressChange(in), false)
}

func (a *area) amendAddress(c *api.Call, in addressChange) (addressView, error) {
	return a.stateAddress(c, in, true)
}

func (a *area) stateAddress(c *api.Call, in addressChange, amend bool) (addressView, error) {
	var old person.Address
	key, err := a.find(c, uint64(in.UserID), func(r reader, h holder.Holder) { old = addressOf(r.people, h.Profile(r.view), in.Type) })
	if err != nil {
		return addressView{}, err
	}
	if amend && old.ID == 0 {
		return addressView{}, holder.ErrUnstated
	}
	fields := addressFields{Line1: in.Line1, addressExtras: in.addressExtras}
	if cmp.Or(in.Country, in.State, in.City) != 0 {
		at, err := person.Locate(cmp.Or(uint64(in.Country), old.CountryID), cmp.Or(uint64(in.State), old.StateID), cmp.Or(uint64(in.City), old.CityID))
		if err != nil {
			return addressView{}, err
		}
		fields.Location = &at
	}
	record, err := holder.StateAddress.Submit(c, a.Proposer, holder.Statement{Holder: uint64(in.UserID), Amend: amend, Type: in.Type, Fields: person.Seal(key, fields)})
	return addressView{addressOf(person.Under{Key: key}, record.Profile, in.Type), record.Holder.Number}, err
}

// addressOf is that of a type; zero without one.
func addressOf(people person.Texts, p holder.Profile, kind string) person.Address {
	if at := p.AddressAt(kind); at >= 0 {
		return person.ReadAddress(people, p.Addresses[at])
	}
	return person.Address{}
}

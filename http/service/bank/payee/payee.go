// Package payee has the members with which a request of any API gives the address, the bank and the birth of
// a payee. They are personal data, so the caller encrypts them with the payee's name.
package payee

import (
	"github.com/go-playground/validator/v10"

	"coffer/fsm/money"
	"coffer/http/api"
)

// Address is a postal address as a request gives it.
type Address struct {
	Street   string `json:"street,omitempty" mod:"trim" validate:"max=70"`
	Building string `json:"building,omitempty" mod:"trim" validate:"max=16" doc:"Its number in the street"`
	Postcode string `json:"postcode,omitempty" mod:"trim" validate:"max=16"`
	Town     string `json:"town" mod:"trim" validate:"required,max=35"`
	Country  string `json:"country" validate:"required,iso3166_1_alpha2"`
}

// AddressOf returns a stored address for a response, or nil if there is none.
func AddressOf(stored money.Address) *Address {
	if stored == (money.Address{}) {
		return nil
	}
	return &Address{Street: stored.Street, Building: stored.Building, Postcode: stored.Postcode, Town: stored.Town, Country: stored.Country}
}

// Check refuses a town without a letter. The rules of the members have checked all else.
func (a *Address) Check() *api.Violation {
	if a.Stored().Check() != nil {
		return &api.Violation{Field: "town", Reason: "must be the name of a town"}
	}
	return nil
}

// Stored returns the address as it is kept. That of nil is empty.
func (a *Address) Stored() money.Address {
	if a == nil {
		return money.Address{}
	}
	return money.Address{Street: a.Street, Building: a.Building, Postcode: a.Postcode, Town: a.Town, Country: a.Country}
}

// CheckBIC refuses a member that is neither empty nor a BIC.
func CheckBIC(field, text string) *api.Violation {
	_, isBIC := money.ReadBIC(text)
	if text != "" && !isBIC {
		return &api.Violation{Field: field, Reason: "must be a BIC of 8 or 11 letters and digits"}
	}
	return nil
}

// IsCountry reports whether ISO 3166 has a code of two capital letters.
func IsCountry(code string) bool { return validator.New().Var(code, "iso3166_1_alpha2") == nil }

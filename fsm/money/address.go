package money

import (
	"errors"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Address is a postal address in the parts in which banks take it. Town and Country are the
// least that they accept.
type Address struct {
	Street   string `cbor:"1,keyasint,omitempty" json:"street,omitempty"`
	Building string `cbor:"2,keyasint,omitempty" json:"building,omitempty"` // its number in the street
	Postcode string `cbor:"3,keyasint,omitempty" json:"postcode,omitempty"`
	Town     string `cbor:"4,keyasint,omitempty" json:"town,omitempty"`
	Country  string `cbor:"5,keyasint,omitempty" json:"country,omitempty"` // a code of ISO 3166-1 alpha-2

	State string `cbor:"6,keyasint,omitempty" json:"state,omitempty" since:"6"` // or a province
}

// How many characters ISO 20022 allows the parts of an address.
const (
	MaxStreet   = 70
	MaxBuilding = 16
	MaxPostcode = 16
	MaxTown     = 35
	MaxState    = 35
)

var countryForm = regexp.MustCompile(`^[A-Z]{2}$`)

// Check says why no bank would take the address. The error repeats nothing of it.
func (a Address) Check() error {
	length := utf8.RuneCountInString
	switch {
	case !strings.ContainsFunc(a.Town, unicode.IsLetter):
		return errors.New("has no town")
	case !countryForm.MatchString(a.Country):
		return errors.New("has no country of two capital letters, such as DE")
	case length(a.Street) > MaxStreet:
		return errors.New("has a street of more than 70 characters")
	case length(a.Building) > MaxBuilding, length(a.Postcode) > MaxPostcode:
		return errors.New("has a building number or a postcode of more than 16 characters")
	case length(a.Town) > MaxTown:
		return errors.New("has a town of more than 35 characters")
	case length(a.State) > MaxState:
		return errors.New("has a state of more than 35 characters")
	}
	return nil
}

// String is the address on one line, for people.
func (a Address) String() string {
	parts := []string{strings.TrimSpace(a.Street + " " + a.Building), strings.TrimSpace(a.Postcode + " " + a.Town), a.State, a.Country}
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), ", ")
}

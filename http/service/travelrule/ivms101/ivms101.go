// Package ivms101 reads and writes the interVASP Messaging Standard as JSON. It knows the edition of 2023 and
// the one of 2020, whose members have other names. It reads them in any capitalization.
package ivms101

import (
	"slices"
	"strings"
)

// Message is who pays whom, and through which providers.
type Message struct {
	Originator, Beneficiary          Party
	OriginatingVASP, BeneficiaryVASP *Person
	// Intermediaries are the providers of the transferPath. They are read, and never written.
	Intermediaries []Person
}

// Party is the holders of the account on one side. Further persons are joint holders, or represent a company.
type Party struct {
	Persons  []Person
	Accounts []string
}

// Person is either a natural or a legal one.
type Person struct {
	Natural  *Details `json:"naturalPerson,omitempty"`
	Legal    *Details `json:"legalPerson,omitempty"`
	Accounts []string `json:"accountNumber,omitempty"`
}

// Details returns what is known of the person, of whichever kind.
func (p *Person) Details() *Details {
	if p.Legal != nil {
		return p.Legal
	}
	return p.Natural
}

// Details has the members of both kinds of person.
type Details struct {
	Name         Names       `json:"name"`
	Addresses    []Address   `json:"geographicAddress,omitempty"`
	NationalID   *NationalID `json:"nationalIdentification,omitempty"`
	Customer     string      `json:"customerIdentification,omitempty"`
	Birth        *Birth      `json:"dateAndPlaceOfBirth,omitempty"`
	Residence    string      `json:"countryOfResidence,omitempty"`
	Registration string      `json:"countryOfRegistration,omitempty"`

	CustomerNumber string `json:"customerNumber,omitempty"` // Customer in 2020; empty after Read
}

// Names are a person's names in Latin letters, in their own script, and as they sound.
type Names struct {
	Latin    []Name `json:"nameIdentifier"`
	Local    []Name `json:"localNameIdentifier,omitempty"`
	Phonetic []Name `json:"phoneticNameIdentifier,omitempty"`
}

// Name has the members of a name of both kinds of person. The type is one of the three last members, by its place.
type Name struct {
	Primary   string `json:"primaryIdentifier,omitempty"` // the family name, or a whole name that is not divided
	Secondary string `json:"secondaryIdentifier,omitempty"`
	Company   string `json:"legalPersonName,omitempty"`

	NaturalType string `json:"naturalPersonNameIdentifierType,omitempty"`
	LocalType   string `json:"nameIdentifierType,omitempty"`
	CompanyType string `json:"legalPersonNameIdentifierType,omitempty"`
}

const legalName = "LEGL"

// Whole returns the name on one line, with the given names first.
func (n Name) Whole() string { return strings.TrimSpace(n.Company + n.Secondary + " " + n.Primary) }

// LegalName returns the person's legal name. It is zero if there is none.
func (d *Details) LegalName() Name {
	at := slices.IndexFunc(d.Name.Latin, func(n Name) bool { return n.NaturalType == legalName || n.CompanyType == legalName })
	if at < 0 {
		return Name{}
	}
	return d.Name.Latin[at]
}

// Address is a postal address.
type Address struct {
	Type          string   `json:"addressType"`
	Department    string   `json:"department,omitempty"`
	SubDepartment string   `json:"subDepartment,omitempty"`
	Street        string   `json:"streetName,omitempty"`
	Number        string   `json:"buildingNumber,omitempty"`
	Building      string   `json:"buildingName,omitempty"`
	Floor         string   `json:"floor,omitempty"`
	PostBox       string   `json:"postBox,omitempty"`
	Room          string   `json:"room,omitempty"`
	Postcode      string   `json:"postcode,omitempty"`
	Town          string   `json:"townName"`
	Location      string   `json:"townLocationName,omitempty"`
	District      string   `json:"districtName,omitempty"`
	Subdivision   string   `json:"countrySubDivision,omitempty"`
	Lines         []string `json:"addressLine,omitempty"`
	Country       string   `json:"country"`
}

// Line returns the address without its town and country.
func (a *Address) Line() string {
	parts := slices.Concat([]string{strings.TrimSpace(a.Street + " " + a.Number), a.Building}, a.Lines, []string{a.Postcode})
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), ", ")
}

// NationalID is a number that an authority has given to a person.
type NationalID struct {
	Number    string `json:"nationalIdentifier"`
	Type      string `json:"nationalIdentifierType"`
	Country   string `json:"countryOfIssue,omitempty"`
	Authority string `json:"registrationAuthority,omitempty"`
}

// Birth is when and where a person was born.
type Birth struct {
	Date  string `json:"dateOfBirth"`
	Place string `json:"placeOfBirth"`
}

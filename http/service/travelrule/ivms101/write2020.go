package ivms101

import "slices"

// Payload2020 is a message in the spelling of 2020, as TRISA writes it. That edition names no version.
type Payload2020 struct {
	Originator struct {
		Persons  []person2020 `json:"originatorPersons"`
		Accounts []string     `json:"accountNumber"`
	} `json:"originator"`
	Beneficiary struct {
		Persons  []person2020 `json:"beneficiaryPersons"`
		Accounts []string     `json:"accountNumber"`
	} `json:"beneficiary"`
	OriginatingVASP *provider2020 `json:"originatingVASP,omitempty"`
	BeneficiaryVASP *provider2020 `json:"beneficiaryVASP,omitempty"`
}

// provider2020 wraps a provider in a second member of the same name.
type provider2020 struct {
	Originating *person2020 `json:"originatingVASP,omitempty"`
	Beneficiary *person2020 `json:"beneficiaryVASP,omitempty"`
}

type person2020 struct {
	Natural *details2020 `json:"naturalPerson,omitempty"`
	Legal   *details2020 `json:"legalPerson,omitempty"`
}

type details2020 struct {
	Details

	Addresses []address2020 `json:"geographicAddress,omitempty"`
}

type address2020 struct {
	Address

	PostCode string `json:"postCode,omitempty"`
}

// Payload2020 returns the facts of Payload for a reader of the edition of 2020.
func (m *Message) Payload2020() Payload2020 {
	current := m.Payload()
	var p Payload2020
	p.Originator.Persons = personsIn2020(current.Originator.Persons)
	p.Originator.Accounts = current.Originator.Accounts
	p.Beneficiary.Persons = personsIn2020(current.Beneficiary.Persons)
	p.Beneficiary.Accounts = current.Beneficiary.Accounts
	if current.OriginatingVASP != nil {
		p.OriginatingVASP = &provider2020{Originating: current.OriginatingVASP.in2020()}
	}
	if current.BeneficiaryVASP != nil {
		p.BeneficiaryVASP = &provider2020{Beneficiary: current.BeneficiaryVASP.in2020()}
	}
	return p
}

func personsIn2020(persons []Person) []person2020 {
	converted := make([]person2020, len(persons))
	for i := range persons {
		converted[i] = *persons[i].in2020()
	}
	return converted
}

func (p *Person) in2020() *person2020 {
	d := &details2020{Details: *p.Details()}
	for i := range d.Details.Addresses {
		address := address2020{Address: d.Details.Addresses[i]}
		address.PostCode = address.Postcode
		address.Postcode = ""
		d.Addresses = append(d.Addresses, address)
	}
	if p.Legal != nil {
		d.CustomerNumber = d.Customer
		d.Customer = ""
		return &person2020{Legal: d}
	}
	d.Name.Latin = slices.Clone(d.Name.Latin)
	for i := range d.Name.Latin {
		name := &d.Name.Latin[i]
		name.LocalType = name.NaturalType
		name.NaturalType = ""
	}
	return &person2020{Natural: d}
}

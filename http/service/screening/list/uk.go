package list

import (
	"slices"
	"strings"
)

// ukParty is a designation of the UK Sanctions List.
type ukParty struct {
	ID    string `xml:"UniqueID"`
	Type  string `xml:"IndividualEntityShip"`
	Names []struct {
		Name1, Name2, Name3, Name4, Name5 string
		Name6                             string // the surname, or the whole name of a company
		NameType, AliasStrength           string
	} `xml:"Names>Name"`
	Information   string   `xml:"OtherInformation"`
	NonLatin      []string `xml:"NonLatinNames>NonLatinName>NameNonLatinScript"`
	Births        []string `xml:"IndividualDetails>Individual>DOBs>DOB"`
	Passports     []string `xml:"IndividualDetails>Individual>PassportDetails>Passport>PassportNumber"`
	Numbers       []string `xml:"IndividualDetails>Individual>NationalIdentifierDetails>NationalIdentifier>NationalIdentifierNumber"`
	Registrations []string `xml:"EntityDetails>Entity>BusinessRegistrationNumbers>BusinessRegistrationNumber"`
	IMONumbers    []string `xml:"ShipDetails>Ship>IMONumbers>IMONumber"`
}

var ukTypes = map[string]Type{"Individual": Person, "Entity": Company, "Ship": Vessel}

func (p *ukParty) entry() Entry {
	e := Entry{ID: strings.TrimSpace(p.ID), Type: Any}
	if kind, known := ukTypes[p.Type]; known {
		e.Type = kind
	}
	for _, isMain := range [...]bool{true, false} {
		for _, n := range p.Names {
			if strings.EqualFold(n.NameType, "Primary Name") == isMain {
				e.addNames(!isMain && strings.HasPrefix(n.AliasStrength, "Low"), n.Name1, n.Name2, n.Name3, n.Name4, n.Name5, n.Name6)
			}
		}
	}
	for _, name := range p.NonLatin {
		e.addNames(false, name)
	}
	for _, birth := range p.Births {
		e.addBirth(strings.ReplaceAll(birth, "/", ".")) // The day comes first, which dots say.
	}
	for _, number := range slices.Concat(p.Passports, p.Numbers, p.Registrations) {
		e.addNumbers(number)
	}
	e.addAddresses(p.Information)
	for _, number := range p.IMONumbers {
		e.addIMONumbers("IMO " + number) // It is written with these letters and without.
	}
	e.addIMONumbers(p.Registrations...)
	e.addIMONumbers(p.Information)
	return e
}

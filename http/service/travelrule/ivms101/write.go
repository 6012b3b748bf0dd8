package ivms101

import (
	"cmp"
	"slices"
	"strings"

	"coffer/fsm/settings"
	"coffer/http/service/latin"
)

// The longest texts of the standard, in characters.
const (
	MaxName = 100
	maxLine = 70
)

// Natural returns a natural person. A name that cannot be divided goes whole into family.
func Natural(family, given string) Person {
	names := Names{Latin: []Name{{Primary: spelt(family), Secondary: spelt(given), NaturalType: legalName}}}
	if !latin.IsScriptOf(family + given) {
		names.Local = []Name{{Primary: family, Secondary: given, LocalType: legalName}}
	}
	return Person{Natural: &Details{Name: names}}
}

// Legal returns a company.
func Legal(name string) Person {
	names := Names{Latin: []Name{{Company: spelt(name), CompanyType: legalName}}}
	if !latin.IsScriptOf(name) {
		names.Local = []Name{{Company: name, CompanyType: legalName}}
	}
	return Person{Legal: &Details{Name: names}}
}

func spelt(name string) string {
	if latin.IsScriptOf(name) {
		return name
	}
	return strings.ToUpper(strings.Join(strings.Fields(latin.Spell(name)), " "))
}

// AddressOf returns an address from a free text, which it breaks into the standard's lines.
func AddressOf(text, town, country string) Address {
	a := Address{Type: "GEOG", Town: town, Country: country}
	rest := []rune(strings.Join(strings.Fields(text), " "))
	for len(rest) > 0 {
		end := min(len(rest), maxLine)
		for at := end; end < len(rest) && at > maxLine*2/3; at-- {
			if rest[at] == ' ' {
				end = at
				break
			}
		}
		a.Lines = append(a.Lines, strings.TrimSpace(string(rest[:end])))
		rest = rest[end:]
	}
	return a
}

// Provider returns this institution as a person.
func Provider(own settings.VASP) *Person {
	p := Legal(own.Name)
	a := own.Address
	address := Address{Type: "GEOG", Street: a.Street, Number: a.Building, Postcode: a.Postcode, Town: a.Town, Country: a.Country}
	if a.Building == "" {
		address.Street = ""
		address.Lines = []string{a.Street}
	}
	p.Legal.Addresses = []Address{address}
	p.Legal.Registration = a.Country
	if own.LEI != "" {
		p.Legal.NationalID = &NationalID{Number: own.LEI, Type: "LEIX"}
	}
	return &p
}

// isValid is the standard's rule C8.
func (a *Address) isValid() bool {
	hasPlace := len(a.Lines) > 0 || a.Street != "" && a.Number+a.Building != ""
	return hasPlace && a.Town != "" && len(a.Country) == 2
}

// valid returns the person without the addresses, the birth and the LEI that a receiver would refuse.
func (p Person) valid() Person {
	d := *p.Details()
	d.Addresses = slices.DeleteFunc(slices.Clone(d.Addresses), func(a Address) bool { return !a.isValid() })
	for i := range d.Addresses {
		d.Addresses[i].Type = cmp.Or(d.Addresses[i].Type, "GEOG")
	}
	if d.NationalID != nil && d.NationalID.Type == "LEIX" && !settings.IsLEI(d.NationalID.Number) {
		d.NationalID = nil
	}
	if d.Birth != nil && (d.Birth.Date == "" || d.Birth.Place == "") {
		d.Birth = nil
	}
	if p.Legal != nil {
		return Person{Legal: &d}
	}
	return Person{Natural: &d}
}

// IsIdentified reports whether a person has more than a name, as the rules C1 and C4 ask of an originator.
func (p Person) IsIdentified() bool {
	valid := p.valid()
	d := valid.Details()
	return len(d.Addresses) > 0 || d.Customer != "" || d.NationalID != nil || d.Birth != nil
}

// Payload is a message in the spelling of 2023.
type Payload struct {
	Originator struct {
		Persons  []Person `json:"originatorPerson"`
		Accounts []string `json:"accountNumber"`
	} `json:"originator"`
	Beneficiary struct {
		Persons  []Person `json:"beneficiaryPerson"`
		Accounts []string `json:"accountNumber"`
	} `json:"beneficiary"`
	OriginatingVASP *Person `json:"originatingVASP,omitempty"`
	BeneficiaryVASP *Person `json:"beneficiaryVASP,omitempty"`
	Metadata        struct {
		Version string `json:"payloadVersion"`
	} `json:"payloadMetadata"`
}

// Payload returns what is sent. The accounts stand with each side's first person, as the edition of 2023 says, and also
// with the side, where readers of 2020 look. A provider with nothing but a name is left out, since it would break C4.
func (m *Message) Payload() Payload {
	var p Payload
	p.Originator.Persons = m.Originator.validPersons()
	p.Originator.Accounts = m.Originator.Accounts
	p.Beneficiary.Persons = m.Beneficiary.validPersons()
	p.Beneficiary.Accounts = m.Beneficiary.Accounts
	p.OriginatingVASP = validProvider(m.OriginatingVASP)
	p.BeneficiaryVASP = validProvider(m.BeneficiaryVASP)
	p.Metadata.Version = "101.2023"
	return p
}

func (p *Party) validPersons() (persons []Person) {
	for i, person := range p.Persons {
		person = person.valid()
		if i == 0 {
			person.Accounts = p.Accounts
		}
		persons = append(persons, person)
	}
	return persons
}

func validProvider(p *Person) *Person {
	if p == nil || !p.IsIdentified() {
		return nil
	}
	return new(p.valid())
}

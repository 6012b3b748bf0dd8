package compliance

import (
	"cmp"
	"reflect"
	"slices"
	"strings"
	"unicode/utf8"

	"coffer/http/api"
	"coffer/http/service/travelrule/ivms101"
)

// The kinds of persons.
const (
	naturalPerson = "natural"
	legalPerson   = "legal"
)

// Person is the originator or the beneficiary of a transfer.
type Person struct {
	Name       string  `json:"name" mod:"trim" validate:"required,max=140"`
	Account    string  `json:"account" mod:"trim" validate:"required,max=100"`
	Address    *string `json:"address" mod:"trim" validate:"min=1,max=300" doc:"For IVMS101, without town and country"`
	Type       string  `json:"type,omitempty" validate:"omitempty,oneof=natural legal" doc:"IVMS101 needs it or family_name"`
	FamilyName string  `json:"family_name,omitempty" mod:"trim" validate:"max=100"`
	GivenName  string  `json:"given_name,omitempty" mod:"trim" validate:"max=100"`
	Town       string  `json:"town,omitempty" mod:"trim" validate:"max=35"`
	Country    string  `json:"country,omitempty" validate:"omitempty,iso3166_1_alpha2" doc:"ISO 3166-1 alpha-2"`
}

// check refuses parts of a name that do not fit together.
func (p *Person) check(role string) *api.Violation {
	switch {
	case p == nil:
	case p.Type == legalPerson && p.FamilyName+p.GivenName != "":
		return &api.Violation{Field: role + ".family_name", Reason: "must be left out for a legal person, and so must given_name"}
	case p.GivenName != "" && p.FamilyName == "":
		return &api.Violation{Field: role + ".family_name", Reason: "is required with given_name"}
	}
	return nil
}

func (p *Person) nameFields() []string { return []string{p.Name, p.Type, p.FamilyName, p.GivenName} }

func (p *Person) addressFields() []string { return []string{given(p.Address), p.Town, p.Country} }

// side is a person as it is stored. Earlier releases read it as a Person.
type side struct {
	Person
	// Imported is what an IVMS101 message has said, which may be more than a Person holds.
	Imported *ivms101.Party `json:"imported,omitempty"`
	// Stated is the name that such a message has given our own customer.
	Stated string `json:"stated,omitempty"`
	// StatedPersons are all whom it has named on our own side.
	StatedPersons []ivms101.Person `json:"stated_persons,omitempty"`
	// Intermediaries are the providers on the path of the latest message that has named this side.
	Intermediaries []ivms101.Person `json:"intermediaries,omitempty"`
}

// extends reports whether a side says all that an older version said, and names nobody else.
func (s *side) extends(old *side) bool {
	fields := func(p *Person) []string { return slices.Concat(p.nameFields(), p.addressFields(), []string{p.Account}) }
	keepsFields := slices.EqualFunc(fields(&s.Person), fields(&old.Person), func(now, before string) bool { return before == "" || now == before })
	keepsImport := old.Imported == nil || reflect.DeepEqual(s.Imported, old.Imported)
	keepsParts := s.FamilyName == old.FamilyName && s.GivenName == old.GivenName
	return keepsFields && keepsImport && (keepsParts || s.dividesItsName())
}

// dividesItsName reports whether each word of the family and given names stands in the whole name.
func (p *Person) dividesItsName() bool {
	words := func(name string) []string { return strings.Fields(strings.ToLower(strings.ReplaceAll(name, ",", " "))) }
	whole := words(p.Name)
	return !slices.ContainsFunc(words(p.FamilyName+" "+p.GivenName), func(word string) bool { return !slices.Contains(whole, word) })
}

// typedOver returns a side that an officer has typed. What was imported stays while the name does.
func (p *Person) typedOver(old side) side {
	s := side{Person: *p, Stated: old.Stated, StatedPersons: old.StatedPersons, Intermediaries: old.Intermediaries}
	if slices.Equal(p.nameFields(), old.nameFields()) {
		s.Imported = old.Imported
	}
	return s
}

// personOf returns the first person of an imported side.
func personOf(party *ivms101.Party) Person {
	first := &party.Persons[0]
	d := first.Details()
	name := d.LegalName()
	p := Person{
		Name: name.Whole(), Account: d.Customer, Type: naturalPerson, FamilyName: name.Primary, GivenName: name.Secondary,
		Country: cmp.Or(d.Residence, d.Registration),
	}
	if first.Legal != nil {
		p.Type = legalPerson
	}
	if len(party.Accounts) > 0 {
		p.Account = party.Accounts[0]
	}
	if len(d.Addresses) > 0 {
		a := &d.Addresses[0]
		p.Town = a.Town
		p.Country = cmp.Or(a.Country, p.Country)
		if a.Line() != "" {
			p.Address = new(a.Line())
		}
	}
	return p
}

// party returns a side as IVMS101, or the fields that it lacks. A name is never divided on a guess.
func (s *side) party(role string, isCustomer bool) (p ivms101.Party, missing []string) {
	p.Accounts = []string{s.Account}
	isTooLong := utf8.RuneCountInString(s.Name) > ivms101.MaxName
	switch {
	case s.Name == "":
		return p, []string{role}
	case s.Imported != nil:
		p = s.importedParty()
	case s.Type == legalPerson:
		p.Persons = []ivms101.Person{ivms101.Legal(s.Name)}
		if isTooLong {
			missing = append(missing, role+".name of at most 100 characters")
		}
	case s.FamilyName != "":
		p.Persons = []ivms101.Person{ivms101.Natural(s.FamilyName, s.GivenName)}
	default:
		p.Persons = []ivms101.Person{ivms101.Natural(s.Name, "")}
		isKnownNatural := s.Type == naturalPerson || isCustomer
		if !isKnownNatural || isTooLong {
			missing = append(missing, role+".family_name")
		}
	}
	first := &p.Persons[0]
	if s.Imported == nil {
		s.addAddress(first)
	}
	if isCustomer {
		first.Details().Customer = s.Account
	}
	if role == "originator" && !first.IsIdentified() {
		missing = append(missing, s.missingAddress(role)...)
	}
	return p, missing
}

// importedParty returns what was imported, with the account and the address that an officer has typed since.
func (s *side) importedParty() ivms101.Party {
	p := *s.Imported
	imported := personOf(&p)
	if !slices.Contains(p.Accounts, s.Account) {
		p.Accounts = []string{s.Account}
	}
	if !slices.Equal(s.addressFields(), imported.addressFields()) {
		s.addAddress(&p.Persons[0])
	}
	return p
}

func (s *side) addAddress(to *ivms101.Person) {
	d := to.Details()
	d.Addresses = []ivms101.Address{ivms101.AddressOf(given(s.Address), s.Town, s.Country)}
	if to.Legal != nil {
		d.Registration = s.Country
	} else {
		d.Residence = s.Country
	}
}

func (s *side) missingAddress(role string) (missing []string) {
	for i, name := range strings.Fields("address town country") {
		if s.addressFields()[i] == "" {
			missing = append(missing, role+"."+name)
		}
	}
	return missing
}

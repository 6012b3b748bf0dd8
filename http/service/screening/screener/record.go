package screener

import (
	"cmp"
	"slices"
	"strings"

	"coffer/fsm/identity"
	"coffer/http/service/screening/list"
	"coffer/http/service/screening/match"
	"coffer/http/service/travelrule"
	"coffer/http/service/travelrule/ivms101"
	"coffer/store"
)

// customerField is the Field of a name that a Travel Rule record gives our own side.
const customerField = "customer"

// addRecord adds all names and numbers of a Travel Rule record. It leaves out the name of the owner's identity check,
// which is screened with the customer, so that a false alarm there does not come again with every payment.
func (r *reading) addRecord(s *subject, transfer store.ID) {
	record := travelrule.Read(r.view, r.text, transfer)
	s.account = cmp.Or(record.OnChain(r.view).Address, record.Theirs.Account)
	s.addSide(record.Role(), &record.Theirs)
	s.add(Name{Field: "provider", Name: record.Provider.Name, Type: list.Company})
	if record.Provider.Imported != nil {
		s.addPerson("provider", record.Provider.Imported)
	}
	s.addSide(customerField, &record.Ours)
	owner, found := identity.Get(r.view, s.ref.Tenant, s.ref.Owner)
	if found {
		legalName := IdentityOf(r.view, r.text, &owner).LegalName
		isOwners := func(n Name) bool { return n.Field == customerField && strings.EqualFold(n.Name, legalName) }
		s.names = slices.DeleteFunc(s.names, isOwners)
	}
}

func (s *subject) addSide(field string, side *travelrule.Side) {
	for _, person := range slices.Concat(side.Imported.Persons, side.StatedPersons) {
		s.addPerson(field, &person)
	}
	for _, provider := range side.Intermediaries {
		s.addPerson("provider", &provider)
	}
	divided := strings.TrimSpace(side.GivenName + " " + side.FamilyName)
	for _, name := range [...]string{side.Name, divided, side.Stated} {
		s.add(Name{Field: field, Name: name, Type: list.Any})
	}
	s.addCareOf(field, side.Address+", "+side.Town)
	for _, account := range slices.Concat([]string{side.Account}, side.Imported.Accounts) {
		s.addNumber(account)
	}
}

// addPerson takes the birth as a claim of the other provider. A name that is known with another birth is matched again.
func (s *subject) addPerson(field string, p *ivms101.Person) {
	d := p.Details()
	for _, name := range slices.Concat(d.Name.Latin, d.Name.Local, d.Name.Phonetic) {
		n := Name{Field: field, Name: name.Whole(), Type: list.Any, isClaimed: true}
		if d.Birth == nil {
			s.add(n)
			continue
		}
		n.Birth = d.Birth.Date
		s.names = append(s.names, n)
	}
	for i := range d.Addresses {
		a := &d.Addresses[i]
		parts := []string{a.Department, a.SubDepartment, a.Line(), a.Floor, a.PostBox, a.Room, a.Town, a.Location, a.District, a.Subdivision}
		s.addCareOf(field, strings.Join(parts, ", "))
	}
	if d.NationalID != nil {
		s.addNumber(d.NationalID.Number)
	}
}

// addCareOf adds whom an address names behind a "c/o". Such a name may end at the next comma or anywhere else, so all
// that follows is also searched as a text. Other addresses are left out, because streets are named after people.
func (s *subject) addCareOf(field, address string) {
	for _, rest := range match.CareOf(address) {
		parts := strings.FieldsFunc(rest, func(r rune) bool { return r == ',' })
		parts = slices.DeleteFunc(parts, func(part string) bool { return strings.TrimSpace(part) == "" })
		if len(parts) == 0 {
			continue
		}
		s.add(Name{Field: textField, Name: strings.TrimSpace(strings.Join(parts, ","))})
		s.add(Name{Field: field, Name: strings.TrimSpace(parts[0]), Type: list.Any})
	}
}

// addNumber leaves out a number that the subject has, such as the address that its withdrawal pays.
func (s *subject) addNumber(number string) {
	isKnown := func(n Name) bool { return len(n.Identifiers) == 1 && n.Identifiers[0].Text == number }
	if !slices.ContainsFunc(s.names, isKnown) {
		s.add(Name{Field: "identifier", Identifiers: identifiers(number)})
	}
}

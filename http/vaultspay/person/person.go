// Package person reads what is known of a holder, for all areas that show it. Of somebody
// who is deleted all is empty.
package person

import (
	"strconv"
	"strings"

	"coffer/fsm/identity"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

// Person is a holder as the app has registered them.
type Person struct {
	ID          uint64  `json:"id"`
	FirstName   string  `json:"firstName"`
	LastName    string  `json:"lastName"`
	Email       *string `json:"email"`
	CountryCode *string `json:"countryCode"`
	Phone       *string `json:"phone"`
	Language    *string `json:"language"`
}

// Registered reads what the row of a holder says itself: no language, no name of an app.
func Registered(people Texts, h holder.Holder) Person {
	code, phone, _ := strings.Cut(people.Text(h.Phone.Sealed), " ")
	return Person{
		ID: h.Number, FirstName: people.Text(h.FirstName), LastName: people.Text(h.LastName),
		Email: wire.OrNull(people.Text(h.Email.Sealed)), CountryCode: wire.OrNull(code), Phone: wire.OrNull(phone),
	}
}

// Of reads a holder. An app's own has the name of the app.
func Of(r store.Reader, people Texts, h holder.Holder) Person {
	p := Registered(people, h)
	p.Language = PersonalOf(people, h.Profile(r)).Language
	if h.Own {
		app, _ := identity.Partner(r, identity.VaultsPay, store.ID(h.Tenant))
		p.FirstName = app.Name
	}
	return p
}

// FullName is both names.
func (p Person) FullName() string { return strings.TrimSpace(p.FirstName + " " + p.LastName) }

// Personal is who a holder is by their KYC record.
type Personal struct {
	FirstName     string  `json:"firstName"`
	LastName      string  `json:"lastName"`
	Born          string  `json:"dob"`
	Gender        string  `json:"gender"`
	Nationality   string  `json:"nationality"`
	Residence     string  `json:"countryOfResidence"`
	NickName      *string `json:"nickName"`
	MaritalStatus *string `json:"maritalStatus"`
	BirthCountry  *string `json:"countryOfBirth"`
	TIN           *string `json:"tin"`
	Language      *string `json:"language"`
}

// PersonalOf reads it. It is zero until the app has sent it.
func PersonalOf(people Texts, p holder.Profile) Personal {
	return open(people, p.Personal, Personal{})
}

// BirthYear is 0 where it is not known.
func (p Personal) BirthYear() int {
	digits, _, _ := strings.Cut(p.Born, "-")
	year, _ := strconv.Atoi(digits)
	return year
}

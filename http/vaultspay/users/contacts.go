package users

import (
	"cmp"

	"coffer/fsm/identity/holder"
	"coffer/http/api"
	"coffer/http/personal"
	"coffer/http/secret"
)

type contacts struct {
	Email       string `json:"email,omitempty" mod:"mail" validate:"omitempty,max=120,mail"`
	CountryCode digits `json:"countryCode,omitempty" validate:"max=4"`
	Phone       digits `json:"phone,omitempty" validate:"omitempty,min=4,max=14"`
}

// The kinds of hashes of a telephone number, with and without its country.
const (
	wholePhone personal.Kind = "phone"
	localPhone personal.Kind = "local phone"
)

// hash is keyed, and another one in each app. That of nothing is empty.
func (a *area) hash(c *api.Call, kind personal.Kind, text string) (string, error) {
	if text == "" {
		return "", nil
	}
	return a.Personal.Hash(c, kind, c.Actor().Tenant+" "+text)
}

// seal makes contacts as the log may hold them.
func (a *area) seal(c *api.Call, key *secret.Key, in contacts) (email, phone holder.Contact, err error) {
	switch {
	case in.Phone != "" && in.CountryCode == "":
		return email, phone, api.Invalid("countryCode", "is required with phone")
	case in.Phone == "" && in.CountryCode != "":
		return email, phone, api.Invalid("phone", "is required with countryCode")
	case in.Phone != "":
		phone.Sealed = key.Seal(string(in.CountryCode + " " + in.Phone))
	}
	if in.Email != "" {
		email.Sealed = key.Seal(in.Email)
	}
	var failed [3]error
	email.Hash, failed[0] = a.hash(c, personal.Mail, in.Email)
	phone.Hash, failed[1] = a.hash(c, wholePhone, string(in.CountryCode+in.Phone))
	phone.Local, failed[2] = a.hash(c, localPhone, string(in.Phone))
	return email, phone, cmp.Or(failed[:]...)
}

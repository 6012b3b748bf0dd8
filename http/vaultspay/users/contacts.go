package users

import (
	"cmp"
	"iter"
	"slices"
	"strings"

	"coffer/fsm/product/vaultspay/holder"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/http/service/phone"
	"coffer/store"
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

// seal makes contacts as the log may hold them, for the holder with a number or for a new one with 0.
func (a *area) seal(c *api.Call, key *secret.Key, number uint64, in contacts) (email, phone holder.Contact, err error) {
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
	phone.Hash, failed[1] = a.phoneHash(c, number, in)
	phone.Local, failed[2] = a.hash(c, localPhone, string(in.Phone))
	return email, phone, cmp.Or(failed[:]...)
}

// phoneHash is the hash under which a number is unique. It is that of the number's first spelling,
// but version 1 stored that of the number as typed. If a holder has the number in any spelling,
// it is that holder's hash, so that the command refuses everybody else. The holder's own hash
// comes first, since two may have got one number under version 1.
func (a *area) phoneHash(c *api.Call, number uint64, in contacts) (chosen string, err error) {
	if in.Phone == "" {
		return "", nil
	}
	hashes, err := a.hashes(c, wholePhone, phone.Spellings(string(in.CountryCode), string(in.Phone)))
	if err != nil {
		return "", err
	}
	err = c.Read(func(v *store.View) error {
		chosen = hashes[0]
		for _, hash := range hashes {
			if h, taken := holder.WithPhone(v, c.Actor().Tenant, hash); taken {
				if chosen = hash; h.Number == number {
					break
				}
			}
		}
		return nil
	})
	return chosen, err
}

func (a *area) hashes(c *api.Call, kind personal.Kind, texts []string) (hashes []string, err error) {
	hashes = make([]string, len(texts))
	for i := 0; i < len(texts) && err == nil; i++ {
		hashes[i], err = a.hash(c, kind, texts[i])
	}
	return hashes, err
}

// reachedAt is holder.List for a number without its country. The hashes are those of its
// phone.Candidates, and the country of each holder says whether a candidate is that number.
func (r reader) reachedAt(tenant string, f holder.Filter, number string, hashes []string) iter.Seq2[store.Time, uint64] {
	var found []holder.Holder
	for _, f.Phone = range hashes {
		for _, id := range holder.List(r.view, tenant, f) {
			h, _ := holder.Get(r.view, tenant, id)
			if code, theirs, _ := strings.Cut(r.people.Text(h.Phone.Sealed), " "); phone.Same(code, theirs, number) {
				found = append(found, h)
			}
		}
	}
	slices.SortFunc(found, func(a, b holder.Holder) int { return cmp.Compare(b.CreatedAt, a.CreatedAt) })
	return func(yield func(store.Time, uint64) bool) {
		for _, h := range found {
			if !yield(h.CreatedAt, h.Number) {
				return
			}
		}
	}
}

// Package users is the users of an app and their KYC records (contract, sections 4 and 5).
package users

import (
	"iter"

	"coffer/fsm/file"
	"coffer/fsm/identity/kyc"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/http/api"
	"coffer/http/api/personal"
	"coffer/http/api/secret"
	"coffer/http/vaultspay/wire"
	"coffer/store"
)

type area struct{ api.Services }

var words = wire.Words{
	holder.ErrNoHolder:      wire.Unknown("userId"),
	holder.ErrEmailTaken:    wire.DuplicateResource.At("email", "is taken"),
	holder.ErrPhoneTaken:    wire.DuplicateResource.At("phone", "is taken"),
	holder.ErrInUse:         wire.InvalidState,
	holder.ErrStated:        wire.DuplicateResource,
	holder.ErrUnstated:      wire.InvalidState,
	holder.ErrLocked:        wire.KYCLocked,
	holder.ErrVerifiedTwice: wire.InvalidState.At("number", "belongs to another verified user"),
	kyc.ErrSamePerson:       wire.DuplicateResource.At("number", "belongs to another verified user"),
	kyc.ErrClosed:           wire.InvalidState,
	file.ErrNoFile:          wire.ResourceNotFound,
}

// New makes the areas.
func New(s api.Services) []api.Area {
	a := &area{s}
	records := wire.Area("kyc", "/us/api/v1", "KYC", words, a.personalRoutes(), a.addressRoutes(), a.documentRoutes(), a.reviewRoutes())
	records.Events = describedEvents
	records.Tellers = map[string]api.Teller{kyc.Reassessed: a.tell}
	return []api.Area{wire.Area("users", "/as/api/v1", "Users", words, a.userRoutes()), records}
}

// reader is a view with the personal data in it.
type reader struct {
	view   *store.View
	people *personal.Reader
}

func (a *area) read(c *api.Call, look func(reader) error) error {
	return c.Read(func(v *store.View) error { return look(reader{v, a.Personal.In(v)}) })
}

// find shows a holder of the caller to a function, which may be nil, and returns their key.
func (a *area) find(c *api.Call, number uint64, look func(reader, holder.Holder)) (key *secret.Key, err error) {
	err = a.read(c, func(r reader) error {
		h, ok := holder.Get(r.view, c.Actor().Tenant, number)
		if !ok {
			return holder.ErrNoHolder
		}
		if look != nil {
			look(r, h)
		}
		key, err = a.Personal.Find(r.view, h.User)
		return err
	})
	return key, err
}

// maxKeys is how many keys of an index a list counts.
const maxKeys = 1_000_000

// page counts the keys between the dates, and shows those of one page.
func page[Key, View any](c *api.Call, v *store.View, p wire.Paging, show func(Key) View, lists ...iter.Seq2[store.Time, Key]) wire.List[View] {
	skip, size := p.Window()
	dates := p.Dates(v)
	var shown []View
	var seen, total int
	for _, list := range lists {
		for at, key := range list {
			if seen++; seen > maxKeys {
				break
			}
			if !dates.Covers(at) {
				continue
			}
			if total++; total > skip && len(shown) < size {
				shown = append(shown, show(key))
			}
		}
	}
	c.Examined(seen / 10) // a key is far cheaper than a row
	return wire.ListOf(p, shown, total)
}

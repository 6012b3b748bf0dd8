package transfer

import (
	"iter"

	"coffer/fsm"
	"coffer/fsm/product/vaultspay/holder"
	"coffer/fsm/serial"
	"coffer/store"
)

// Contact is an IBAN to which transfers may go.
type Contact struct {
	Tenant    string     `cbor:"1,keyasint"`
	Number    uint64     `cbor:"2,keyasint"`
	Holder    uint64     `cbor:"3,keyasint,omitempty"` // whose accounts it serves; 0 for all of the app
	Title     string     `cbor:"4,keyasint"`           // encrypted
	Payee     string     `cbor:"5,keyasint"`           // a payment.BankAccount, encrypted
	IBAN      string     `cbor:"6,keyasint"`           // keyed hash
	CreatedAt store.Time `cbor:"7,keyasint"`
}

const (
	contactNumbers serial.Kind = "contact"
	// MaxContacts is how many a user may have: they go in one command when the user leaves.
	MaxContacts = 1000
)

// listed is the place of a contact among those of one holder, or with one IBAN.
type listed = store.Pair[serial.Key, store.Newest]

var (
	contacts = store.NewTable("transfer.contacts", func(c *Contact) serial.Key { return serial.KeyOf(c.Tenant, c.Number) })
	byPayee  = store.AddUnique(contacts, "payee", func(c *Contact) (serial.Key, bool) { return serial.KeyOf(c.Tenant+c.IBAN, c.Holder), true })
	byAge    = store.AddIndex(contacts, "age", func(c *Contact) (listed, bool) { return c.listed("", 0), true })
	byHolder = store.AddIndex(contacts, "holder", func(c *Contact) (listed, bool) { return c.listed("", c.Holder), c.Holder != 0 })
	byIBAN   = store.AddIndex(contacts, "iban", func(c *Contact) (listed, bool) { return c.listed(c.IBAN, 0), true })
)

func (c *Contact) listed(iban string, holder uint64) listed {
	return store.PairOf(serial.KeyOf(c.Tenant+iban, holder), store.Newest(c.CreatedAt))
}

// Rejections of contacts.
var (
	ErrNoContact     = fsm.Reject(fsm.NotFound, "payment_contact_not_found")
	ErrContactExists = fsm.Reject(fsm.Conflict, "payment_contact_exists")
	ErrManyContacts  = fsm.Reject(fsm.Limited, "too_many_payment_contacts")
)

// ContactOf returns a contact of an app.
func ContactOf(r store.Reader, tenant string, number uint64) (Contact, bool) {
	return contacts.Get(r, serial.KeyOf(tenant, number))
}

// Contacts visits when those of an app were made and their numbers, newest first. A holder
// or the hash of an IBAN narrows them.
func Contacts(r store.Reader, tenant string, holder uint64, iban string) iter.Seq2[store.Time, uint64] {
	return func(yield func(store.Time, uint64) bool) {
		index, list := byAge, serial.KeyOf(tenant+iban, holder)
		switch {
		case holder != 0 && iban != "":
			if c, ok := byPayee.Get(r, list); ok {
				yield(c.CreatedAt, c.Number)
			}
			return
		case holder != 0:
			index = byHolder
		case iban != "":
			index = byIBAN
		}
		for place, key := range index.Keys(r, list, nil) {
			if !yield(store.Time(place.Second), uint64(key.Second)) {
				return
			}
		}
	}
}

func contactsOf(r store.Reader, h holder.Holder) (numbers []uint64) {
	for _, number := range Contacts(r, h.Tenant, h.Number, "") {
		numbers = append(numbers, number)
	}
	return numbers
}

// AddContact numbers a contact of the acting app. The app and each user have an IBAN once.
var AddContact = fsm.Command[Contact, Contact]{
	Name: "transfer.add_contact/1", Rejects: fsm.Rejections{holder.ErrNoHolder, ErrContactExists, ErrManyContacts},
}

func addContact(ctx *fsm.Context, c Contact) (Contact, error) {
	if c.Holder != 0 {
		h, err := holder.Find(ctx, c.Holder)
		if err != nil {
			return Contact{}, err
		}
		if len(contactsOf(ctx, h)) >= MaxContacts {
			return Contact{}, ErrManyContacts
		}
	}
	if _, taken := byPayee.Get(ctx, serial.KeyOf(ctx.Actor.Tenant+c.IBAN, c.Holder)); taken {
		return Contact{}, ErrContactExists
	}
	c.Tenant, c.Number, c.CreatedAt = ctx.Actor.Tenant, contactNumbers.NextUnused(ctx), ctx.Now
	contacts.Put(ctx, c)
	return c, nil
}

// Removal is the input of RemoveContact.
type Removal struct {
	Contact uint64 `cbor:"1,keyasint"`
}

// RemoveContact forgets a contact. Transfers on their way have their own copy of it.
var RemoveContact = fsm.Command[Removal, fsm.Nothing]{Name: "transfer.remove_contact/1", Rejects: fsm.Rejections{ErrNoContact}}

func removeContact(ctx *fsm.Context, c Removal) (fsm.Nothing, error) {
	key := serial.KeyOf(ctx.Actor.Tenant, c.Contact)
	if !contacts.Has(ctx, key) {
		return fsm.Nothing{}, ErrNoContact
	}
	contacts.Delete(ctx, key)
	return fsm.Nothing{}, nil
}

func holderLeaves(ctx *fsm.Context, h holder.Holder) error {
	for _, number := range contactsOf(ctx, h) {
		contacts.Delete(ctx, serial.KeyOf(h.Tenant, number))
	}
	return nil
}

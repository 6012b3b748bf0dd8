package treasury

import (
	"cmp"
	"slices"

	"coffer/fsm"
	"coffer/fsm/identity"
	"coffer/fsm/product/mypayverse/access"
	"coffer/fsm/product/mypayverse/hotwallet"
	"coffer/store"
)

// Profile describes a customer. Nothing in it decides about money.
type Profile struct {
	ID        store.ID   `cbor:"1,keyasint"`
	Name      string     `cbor:"2,keyasint,omitempty"` // of a company
	Vault     string     `cbor:"3,keyasint,omitempty"`
	Admin     string     `cbor:"4,keyasint,omitempty"`
	Webhook   string     `cbor:"5,keyasint,omitempty"` // URL, encrypted
	RPCHash   string     `cbor:"6,keyasint,omitempty"` // tells a URL that is sent again from a new one
	UpdatedAt store.Time `cbor:"7,keyasint,omitempty"`
}

var profiles = store.NewTable("treasury.profiles", func(p *Profile) store.ID { return p.ID })

// Customer is a profile with its hot wallet.
type Customer struct {
	Profile Profile            `cbor:"1,keyasint"`
	Custody hotwallet.Customer `cbor:"2,keyasint"`
}

// Get returns a customer to who has a right in it.
func Get(r store.Reader, who fsm.Actor, id store.ID, right access.Right) (Customer, error) {
	if err := access.Require(r, who, id, right); err != nil {
		return Customer{}, err
	}
	return load(r, id), nil
}

func load(r store.Reader, id store.ID) (c Customer) {
	c.Profile, _ = profiles.Get(r, id)
	c.Custody, _ = hotwallet.CustomerOf(r, string(id))
	return c
}

// List returns a page of the customers in which somebody has a role, newest first.
func List(r store.Reader, who fsm.Actor, skip, limit int) (page []Customer, total int) {
	all := slices.SortedFunc(access.Customers(r, who), func(a, b identity.Tenant) int { return cmp.Compare(b.CreatedAt, a.CreatedAt) })
	for _, t := range all[min(skip, len(all)):min(skip+limit, len(all))] {
		page = append(page, load(r, t.ID))
	}
	return page, len(all)
}

// Creation is the input of Create. The id is that of the profile.
type Creation struct {
	Profile Profile           `cbor:"1,keyasint"`
	Opening hotwallet.Opening `cbor:"2,keyasint"`
}

// Create opens a customer with its hot wallet. Only administrators may.
var Create = fsm.Command[Creation, Profile]{
	Name: "treasury.create/1", Rejects: fsm.Rejections{identity.ErrForbidden, identity.ErrWeakSession, hotwallet.ErrInvalid},
	Words: fsm.Words{Title: "New customer", Act: "create the customer {customer:Profile.ID}", Group: "customers"},
}

func create(ctx *fsm.Context, c Creation) (Profile, error) {
	p := c.Profile
	if err := access.Open(ctx, p.ID, p.Name); err != nil {
		return p, err
	}
	p.UpdatedAt, c.Opening.Customer = ctx.Now, string(p.ID)
	profiles.Put(ctx, p)
	audit(ctx, "customer.create", p.ID)
	_, err := hotwallet.Open(ctx, c.Opening)
	return p, err
}

// audit puts what an owner has done on their trail.
func audit(ctx *fsm.Context, action string, customer store.ID, more ...fsm.Detail) {
	identity.Audit(ctx, identity.MoneyTrail, store.ID(ctx.Actor.ID), action, append(more, fsm.Text("customerId", string(customer)))...)
}

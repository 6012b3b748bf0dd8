package monitor

import (
	"slices"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/fsm/screening"
	"coffer/store"
)

// customer is whose payments are judged together.
type customer struct {
	ref screening.Ref
	// A user's history has all currencies, and these are empty. In a ledger it is that of the accounts in one currency.
	currency string
	accounts []store.ID
}

// account is what judging needs of an account.
type account struct {
	currency  string
	customers []*customer // who stand behind it
	// aside says that what moves to or from it is no payment: fees, interest, exchange, and what screening blocks.
	aside bool
}

func (a *account) isOf(c *customer) bool {
	return slices.ContainsFunc(a.customers, func(its *customer) bool { return its.key() == c.key() })
}

// key tells the histories of customers apart.
type key struct {
	id       store.ID
	currency string
}

func (c *customer) key() key { return key{c.ref.ID, c.currency} }

// reader reads the chain in one view, and counts how much it has read.
type reader struct {
	view     *store.View
	accounts map[store.ID]*account
	parties  map[key]*customer
	work     int // legs and entries
}

func newReader(v *store.View) *reader {
	return &reader{view: v, accounts: map[store.ID]*account{}, parties: map[key]*customer{}}
}

func (r *reader) entry(height uint64) ledger.Fact {
	f := ledger.BookedAt(r.view, height-1)
	r.work += 1 + len(f.Legs)
	return f
}

func (r *reader) account(id store.ID) *account {
	if a, known := r.accounts[id]; known {
		return a
	}
	row, _ := ledger.Get(r.view, id)
	a := &account{
		currency: row.Currency, customers: r.customersOf(&row),
		aside: row.Kind == ledger.Revenue || row.Kind == ledger.Expense || row.Code == ledger.Blocked,
	}
	r.accounts[id] = a
	return a
}

func (r *reader) customersOf(a *ledger.Account) (all []*customer) {
	if a.Owner != "" {
		return []*customer{{ref: screening.Ref{ID: a.Owner, Kind: screening.Customer, Tenant: a.Tenant, Owner: a.Owner}}}
	}
	if a.Code != ledger.Own || a.Kind != ledger.Liability {
		return nil
	}
	for _, id := range book.PartiesOf(r.view, a.ID) {
		all = append(all, r.party(key{id, a.Currency}))
	}
	if len(all) > 0 {
		return all
	}
	return []*customer{{ref: screening.Ref{ID: a.ID, Kind: screening.Party, Tenant: a.Tenant}, currency: a.Currency, accounts: []store.ID{a.ID}}}
}

func (r *reader) party(k key) *customer {
	if c, known := r.parties[k]; known {
		return c
	}
	p, _ := book.PartyOf(r.view, k.id)
	c := &customer{ref: p.Ref(), currency: k.currency}
	for _, id := range p.Accounts {
		if a, _ := ledger.Get(r.view, id); a.Kind == ledger.Liability && a.Currency == k.currency {
			c.accounts = append(c.accounts, id)
		}
	}
	r.parties[k] = c
	return c
}

// existedAt reports whether a user, or one of the accounts of a ledger's customer, was there at a time.
func (r *reader) existedAt(c *customer, at store.Time) bool {
	if c.ref.Owner != "" {
		u, _ := identity.Get(r.view, c.ref.Tenant, c.ref.Owner)
		return u.CreatedAt <= at
	}
	return slices.ContainsFunc(c.accounts, func(id store.ID) bool { return ledger.TitleOf(r.view, id).CreatedAt <= at })
}

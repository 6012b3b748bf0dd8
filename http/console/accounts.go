package console

import (
	"cmp"
	"slices"

	"coffer/fsm/identity"
	"coffer/fsm/ledger"
	"coffer/fsm/ledger/book"
	"coffer/store"
)

// bookReaders lists the roles that see the accounts and entries of some ledger.
func (c *Console) bookReaders() []string { return BookReadersOf(c.Parts) }

// SeesBooks reports whether the reader may see the accounts and entries of a tenant. An accountant sees
// those of all tenants, but not their customers.
func (v *Visit) SeesBooks(tenant string) bool {
	return v.Sees(tenant) || tenant != "" && v.Holds(identity.Accountant) && v.HasBooks(identity.PlatformOf(v.View, tenant))
}

// OnlyBooks reports whether the page shows a tenant to an accountant who may not know its customers.
func (v *Visit) OnlyBooks(tenant string) bool {
	if !v.Holds(identity.Accountant) {
		return false
	}
	isQueue := v.page.Path == queuePath || v.page.Under == queuePath // Each of its cards has roles of its own.
	return slices.Contains(v.page.Roles, identity.Accountant) && !isQueue && !v.Sees(tenant)
}

// StatementPath is the address of an account's page in its ledger.
func (v *Visit) StatementPath(a *ledger.Account) string {
	return Path("ledgers", a.Tenant, "accounts", ledger.NameOf(v.View, a.ID))
}

// AmountOn is Amount in the currency of an account, which may be its ledger's own.
func AmountOn[U Units](r store.Reader, a *ledger.Account, units U) HTML {
	decimals, _ := book.Decimals(r, a.Tenant, a.Currency)
	return AmountWith(units, a.Currency, decimals)
}

// ChangeOn is Change in the currency of an account.
func ChangeOn(r store.Reader, a *ledger.Account, units ledger.Amount) HTML {
	if units > 0 {
		return "+" + AmountOn(r, a, units)
	}
	return AmountOn(r, a, units)
}

// AccountOptions returns the first open accounts of a created ledger whose names begin with a text, for Field.Options.
// The currency may be empty. It looks at a bounded number of accounts, however many the ledger has.
func AccountOptions(r store.Reader, name, prefix, currency string) (names []string) {
	accounts, _ := store.Collect(ledger.Accounts(r, name, prefix, nil), PageRows)
	for _, a := range accounts {
		if a.ID != "" && a.Flags&ledger.Closed == 0 && cmp.Or(currency, a.Currency) == a.Currency {
			names = append(names, ledger.NameOf(r, a.ID))
		}
	}
	return names
}

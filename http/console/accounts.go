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

// SeesBooks reports whether the reader may see the accounts and entries of a tenant. An accountant may see the books of all
// tenants, although that role gives no access to their customers.
func (v *Visit) SeesBooks(tenant string) bool {
	return v.Sees(tenant) || tenant != "" && v.Holds(identity.Accountant) && v.HasBooks(identity.PlatformOf(v.View, tenant))
}

// OnlyBooks reports whether the reader sees a tenant on this page only as an accountant, and so must not learn who its
// customers are.
func (v *Visit) OnlyBooks(tenant string) bool {
	if !v.Holds(identity.Accountant) {
		return false
	}
	// The queue's pages are exempt, because each queue item is guarded by roles of its own.
	isQueue := v.page.Path == queuePath || v.page.Under == queuePath
	return slices.Contains(v.page.Roles, identity.Accountant) && !isQueue && !v.Sees(tenant)
}

// StatementPath returns the path of the page that shows an account of a ledger.
func (v *Visit) StatementPath(a *ledger.Account) string {
	return Path("ledgers", a.Tenant, "accounts", ledger.NameOf(v.View, a.ID))
}

// AmountOn is like Amount, but uses the currency of an account. That may be a currency that the account's ledger has defined,
// with its own number of decimals.
func AmountOn[U Units](r store.Reader, a *ledger.Account, units U) HTML {
	decimals, _ := book.Decimals(r, a.Tenant, a.Currency)
	return AmountWith(units, a.Currency, decimals)
}

// ChangeOn is like AmountOn, but puts a plus sign before a positive amount, as Change does.
func ChangeOn(r store.Reader, a *ledger.Account, units ledger.Amount) HTML {
	if units > 0 {
		return "+" + AmountOn(r, a, units)
	}
	return AmountOn(r, a, units)
}

// AccountOptions returns suggestions for Field.Options: the names of a created ledger's accounts that begin with prefix, are
// not closed, and have the given currency. An empty currency matches all. It examines at most PageRows accounts, however many
// the ledger has.
func AccountOptions(r store.Reader, name, prefix, currency string) (names []string) {
	accounts, _ := store.Collect(ledger.Accounts(r, name, prefix, nil), PageRows)
	for _, a := range accounts {
		if a.ID != "" && a.Flags&ledger.Closed == 0 && cmp.Or(currency, a.Currency) == a.Currency {
			names = append(names, ledger.NameOf(r, a.ID))
		}
	}
	return names
}

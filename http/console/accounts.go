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

// AccountOptions examines at most maxAccountOptions accounts, and at most maxInGroup of a group of liabilities.
const (
	maxAccountOptions = 400
	maxInGroup        = 250
)

// AccountOptions returns suggestions for Field.Options: the names of a created ledger's accounts that begin with prefix, are
// not closed, and have the given currency. An empty currency matches all. It skips the rest of a large group of liabilities,
// such as the customers, so that the company's own accounts are offered however many customers the ledger has.
func AccountOptions(r store.Reader, name, prefix, currency string) (names []string) {
	var after store.Cursor
	members := map[string]int{} // how many liabilities each group has had
	for range maxAccountOptions {
		next, _ := store.Collect(ledger.Accounts(r, name, prefix, after), 1)
		if len(next) == 0 {
			break
		}
		a, account := &next[0], ledger.NameOf(r, next[0].ID)
		if a.Flags&ledger.Closed == 0 && cmp.Or(currency, a.Currency) == a.Currency {
			names = append(names, account)
		}
		after = store.Cursor(ledger.NameAfter(account))
		if group, isFull := countInGroups(members, account, a.Kind); isFull {
			after = store.Cursor(group + "\xff") // No name has this byte.
		}
	}
	return names
}

// countInGroups counts a liability in each group that its name has, such as "customers:". It returns the innermost group that is
// now full.
func countInGroups(members map[string]int, account string, kind ledger.Kind) (full string, isFull bool) {
	for i, letter := range account {
		if letter != ':' || kind != ledger.Liability {
			continue
		}
		group := account[:i+1]
		members[group]++
		if members[group] >= maxInGroup {
			full = group
		}
	}
	for i, letter := range full { // The groups around it go on, as "liabilities:" does behind "liabilities:customers:".
		if letter == ':' {
			members[full[:i+1]] = 0
		}
	}
	return full, full != ""
}

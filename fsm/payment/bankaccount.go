package payment

import (
	"bytes"
	"cmp"
	"iter"
	"regexp"
	"slices"
	"strings"

	"coffer/store"
)

// A ledger can have several bank accounts. Each is a tenant of this package, with its own lines, batches and bank
// connection. The tenant of the first one has the ledger's name. The tenant of a further one is called LEDGER@NAME, which
// cannot be the name of a ledger. Functions with a parameter "tenant" concern one bank account, and those with a parameter
// "ledger" concern all of a ledger's.

// BankAccountsVersion is the state-machine version from which a ledger can have several bank accounts.
const BankAccountsVersion = 6

// MainAccount is the name of a ledger's first bank account.
const MainAccount = "main"

const bankAccountMark = "@"

var bankAccountName = regexp.MustCompile(`^[a-z0-9][a-z0-9-]{0,29}$`)

// BankAccountNameRule describes the names that IsBankAccountName accepts.
const BankAccountNameRule = "up to 30 lower-case letters, digits and hyphens, and begin with a letter or digit"

// IsBankAccountName reports whether a bank account may have the name. The name becomes part of a directory's name, so it has
// no capital letters.
func IsBankAccountName(name string) bool { return bankAccountName.MatchString(name) }

// TenantOf returns the tenant of a ledger's bank account. An empty name stands for MainAccount.
func TenantOf(ledger, bankAccount string) string {
	if bankAccount == "" || bankAccount == MainAccount {
		return ledger
	}
	return ledger + bankAccountMark + bankAccount
}

// LedgerOf returns the ledger into which a tenant's money is posted. For a payment API, that is the tenant itself.
func LedgerOf(tenant string) string {
	ledger, _, _ := strings.Cut(tenant, bankAccountMark)
	return ledger
}

// BankAccountOf returns the name of a tenant's bank account.
func BankAccountOf(tenant string) string { return cmp.Or(furtherNameOf(tenant), MainAccount) }

// furtherNameOf is like BankAccountOf, but returns an empty name for MainAccount.
func furtherNameOf(tenant string) string {
	_, name, _ := strings.Cut(tenant, bankAccountMark)
	return name
}

// TenantsOf lists the tenants of a ledger's bank accounts, in the order in which they were added. For a payment API and for
// a ledger without a bank account, the list has only the given name.
func TenantsOf(r store.Reader, ledger string) []string {
	main, _ := BindingOf(r, ledger)
	tenants := []string{ledger}
	for _, name := range main.Further {
		tenants = append(tenants, TenantOf(ledger, name))
	}
	return tenants
}

// HasSeveralAccounts reports whether the ledger of a tenant has more than one bank account.
func HasSeveralAccounts(r store.Reader, tenant string) bool {
	main, _ := BindingOf(r, LedgerOf(tenant))
	return len(main.Further) > 0
}

// Ledger returns the ledger into which the payment is posted.
func (p *Payment) Ledger() string { return LedgerOf(p.Tenant) }

// Ledger returns the ledger into which the line is posted.
func (l *Line) Ledger() string { return LedgerOf(l.Tenant) }

// Ledger returns the ledger into which the line is posted.
func (u *Unmatched) Ledger() string { return LedgerOf(u.Tenant) }

// GetInLedger is like Get, but finds a payment at any of a ledger's bank accounts.
func GetInLedger(r store.Reader, ledger string, id store.ID) (Payment, bool) {
	p, found := payments.Get(r, id)
	if !found || p.Ledger() != ledger && p.holder() != ledger {
		return Payment{}, false
	}
	return p, true
}

// UnmatchedInLedger is like GetUnmatched, but finds a line at any of a ledger's bank accounts.
func UnmatchedInLedger(r store.Reader, ledger string, id store.ID) (Unmatched, bool) {
	u, found := unmatchedByID.Get(r, id)
	if !found || u.Ledger() != ledger {
		return Unmatched{}, false
	}
	return u, true
}

// LineInLedger is like LineByID, but finds a line at any of a ledger's bank accounts.
func LineInLedger(r store.Reader, ledger string, id store.ID) (Line, bool) {
	for _, tenant := range TenantsOf(r, ledger) {
		if l, found := LineByID(r, tenant, id); found {
			return l, true
		}
	}
	return Line{}, false
}

// PayoutInLedger is like PayoutByDigits, but finds a payout at any of a ledger's bank accounts.
func PayoutInLedger(r store.Reader, ledger, digits string) (Payment, bool) {
	for _, tenant := range TenantsOf(r, ledger) {
		if p, found := PayoutByDigits(r, tenant, digits); found {
			return p, true
		}
	}
	return Payment{}, false
}

// LedgerPayoutsIn is like PayoutsIn for all of a ledger's bank accounts together.
func LedgerPayoutsIn(order store.Order, r store.Reader, ledger string, s Status, after store.Cursor) iter.Seq2[store.Cursor, Payment] {
	tenants := TenantsOf(r, ledger)
	if len(tenants) == 1 {
		return PayoutsIn(order, r, ledger, s, after)
	}
	// A cursor consists of a payout's time and id, so the cursors of different bank accounts can be compared.
	type head struct {
		at     store.Cursor
		payout Payment
	}
	addNext := func(heads []head, tenant string, after store.Cursor) []head {
		for at, p := range PayoutsIn(order, r, tenant, s, after) {
			return append(heads, head{slices.Clone(at), p})
		}
		return heads
	}
	return func(yield func(store.Cursor, Payment) bool) {
		var heads []head
		for _, tenant := range tenants {
			heads = addNext(heads, tenant, after)
		}
		for len(heads) > 0 {
			slices.SortFunc(heads, func(a, b head) int { return bytes.Compare(a.at, b.at) })
			if order == store.Ascending { // The index has the newest payout first.
				slices.Reverse(heads)
			}
			next := heads[0]
			if !yield(next.at, next.payout) {
				return
			}
			heads = addNext(heads[1:], next.payout.Tenant, next.at)
		}
	}
}

package ledger

import (
	"cmp"
	"fmt"
	"slices"

	"coffer/store"
)

// TrialBalance is the sum of debits and credits of one tenant and currency.
type TrialBalance struct {
	Tenant          string
	Currency        string
	Debits, Credits Amount
	// Positive and Negative add up the balances above and below zero, as far as 63 bits go.
	Positive, Negative Amount
	Accounts           int
}

// TrialBalances adds all accounts up, by currency and tenant.
func TrialBalances(r store.Reader) []TrialBalance {
	list, _ := trialBalances(r, func() bool { return true })
	return list
}

// Imbalance adds up over all tenants and currencies how far debits and credits are apart:
// zero in sound books. It asks goOn at each account; false ends it without a
// result.
func Imbalance(r store.Reader, goOn func() bool) (sum Amount, complete bool) {
	list, complete := trialBalances(r, goOn)
	for _, t := range list {
		sum += max(t.Debits-t.Credits, t.Credits-t.Debits)
	}
	return sum, complete
}

func trialBalances(r store.Reader, goOn func() bool) (list []TrialBalance, complete bool) {
	places := map[textPair]int{}
	for _, a := range accounts.Scan(r, store.All{}, nil) {
		if !goOn() {
			return nil, false
		}
		at, listed := places[pairOf(a.Tenant, a.Currency)]
		if !listed {
			at, list = len(list), append(list, TrialBalance{Tenant: a.Tenant, Currency: a.Currency})
			places[pairOf(a.Tenant, a.Currency)] = at
		}
		list[at].Debits += a.Debits
		list[at].Credits += a.Credits
		if balance := a.Balance(); balance > 0 {
			list[at].Positive = list[at].Positive.PlusCapped(balance)
		} else {
			list[at].Negative = list[at].Negative.PlusCapped(balance)
		}
		list[at].Accounts++
	}
	slices.SortFunc(list, func(a, b TrialBalance) int {
		return cmp.Or(cmp.Compare(a.Currency, b.Currency), cmp.Compare(a.Tenant, b.Tenant))
	})
	return list, true
}

func booksBalance(v *store.View) error {
	for _, t := range TrialBalances(v) {
		if t.Debits != t.Credits {
			return fmt.Errorf("%s of %s: debits are %d, credits %d", t.Currency, t.Tenant, t.Debits, t.Credits)
		}
	}
	return nil
}

func noOverdraft(v *store.View) error {
	unmatched := map[debtor]bool{}
	for _, d := range debtors.Scan(v, store.All{}, nil) {
		unmatched[d] = true
	}
	for _, a := range accounts.Scan(v, store.All{}, nil) {
		if a.Debits < 0 || a.Credits < 0 || a.Pending < 0 {
			return fmt.Errorf("account %s has a negative side", a.ID)
		}
		if a.short() != (a.Flags&Overdrawn != 0) {
			return fmt.Errorf("account %s has %d available, owing is %v", a.ID, a.Available(), !a.short())
		}
		if listed := unmatched[debtor{a.Tenant, a.ID}]; listed != (a.Flags&Overdrawn != 0) {
			return fmt.Errorf("account %s is a debtor: %v, and overdrawn: %v", a.ID, listed, !listed)
		}
		delete(unmatched, debtor{a.Tenant, a.ID})
	}
	if len(unmatched) > 0 {
		return fmt.Errorf("%d debtors have no account", len(unmatched))
	}
	return nil
}

func holdsAddUp(v *store.View) error {
	pending := map[store.ID]Amount{}
	for _, h := range holds.Scan(v, store.All{}, nil) {
		if h.Status == Held {
			pending[h.Account] += h.Remaining()
		}
	}
	for _, a := range accounts.Scan(v, store.All{}, nil) {
		if pending[a.ID] != a.Pending {
			return fmt.Errorf("account %s: %d is reserved, its holds say %d", a.ID, a.Pending, pending[a.ID])
		}
	}
	return nil
}

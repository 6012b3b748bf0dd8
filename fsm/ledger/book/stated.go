package book

import (
	"coffer/fsm/ledger"
	"coffer/ledgerchain/rules"
	"coffer/store"
)

// Stated returns everything that the state's tables claim in addition to the chain's entries, for a verification or a
// snapshot. It extends ledger.Stated with the decimals of each account and the keys of the closings. It reads every
// account.
func Stated(v *store.View) rules.Stated {
	stated := ledger.Stated(v)
	decimalsOf := decimalsIn(v)
	for _, a := range stated.Accounts {
		a.Decimals = decimalsOf(a)
	}
	for _, p := range periods.Scan(v, store.All{}, nil) {
		stated.Closings = append(stated.Closings, rules.ClosingKey{Ledger: p.Ledger, Through: p.Through.String(), Key: p.Key})
	}
	return stated
}

// decimalsIn returns a function that gives the Decimals of an account's currency. It caches the results by ledger and
// currency, for callers that visit many accounts.
func decimalsIn(v *store.View) func(*rules.Account) int {
	known := map[nameKey]int{}
	return func(a *rules.Account) int {
		key := nameIn(a.Ledger, a.Currency)
		decimals, found := known[key]
		if !found {
			decimals, _ = Decimals(v, a.Ledger, a.Currency)
			known[key] = decimals
		}
		return decimals
	}
}

// Rules returns the invariants of this package that can be checked only by replaying the entries of the chain.
func Rules() []ledger.Rule {
	return []ledger.Rule{
		{Name: "the transactions of ledgers are their entries", Follow: followDetails},
		{Name: "references lead to what has them", Follow: followReferences},
		{Name: "refunds are listed with their originals", Follow: followRefunds},
		{Name: "closed periods have the balances of their closing", Follow: followPeriods},
	}
}

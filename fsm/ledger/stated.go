package ledger

import (
	"strings"

	"coffer/ledgerchain/rules"
	"coffer/store"
)

// Stated returns what a state says of its accounts, for the rules to compare with the chain. It reads every account.
// Package book adds the decimals and the closings.
func Stated(v *store.View) rules.Stated {
	latest, _ := LatestSeal(v)
	stated := rules.Stated{ListsAccounts: true, SealKey: latest.Key, Calendar: CalendarOf(v).shiftsInSeconds()}
	// The texts of a row share its memory, so each is copied or taken from an earlier row.
	shared := map[string]string{}
	share := func(text string) string {
		if _, known := shared[text]; !known {
			shared[text] = text
		}
		return shared[text]
	}
	named := map[string]*rules.Account{}
	for _, row := range accounts.Scan(v, store.All{}, nil) {
		a := &rules.Account{Stated: int64(row.Balance()), Title: rules.Title{
			ID: strings.Clone(string(row.ID)), Owner: strings.Clone(string(row.Owner)),
			Ledger: share(row.Tenant), Currency: share(row.Currency), Closings: row.Closings,
		}}
		if row.Kind >= Asset && row.Kind <= Equity {
			a.Type = rules.Types[row.Kind-Asset]
		}
		if a.IsNamed() {
			named[a.ID] = a
		}
		stated.Accounts = append(stated.Accounts, a)
	}
	for _, t := range chart.Scan(v, store.All{}, nil) {
		if a := named[string(t.Account)]; a != nil && a.Ledger == t.Tenant {
			a.Name = strings.Clone(t.Name)
		}
	}
	return stated
}

func (c Calendar) shiftsInSeconds() (shifts rules.Calendar) {
	for _, s := range c.Shifts {
		shifts = append(shifts, [2]int64{int64(s.At) / store.Second, s.Offset})
	}
	return shifts
}

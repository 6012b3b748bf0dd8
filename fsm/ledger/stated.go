package ledger

import (
	"strings"

	"coffer/ledgerchain/rules"
	"coffer/store"
)

// Stated returns what the state's tables claim about the accounts, the calendar and the seal key, so that package rules
// can compare those claims with the chain. It reads every account. The function book.Stated adds the decimals and the
// closings.
func Stated(v *store.View) rules.Stated {
	latest, _ := LatestSeal(v)
	stated := rules.Stated{ListsAccounts: true, SealKey: latest.Key, Calendar: CalendarOf(v).shiftsInSeconds()}
	// The strings of a row share the row's memory, so keeping one would keep all of it alive. Each string is therefore
	// either cloned, or replaced by the equal string of an earlier row.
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

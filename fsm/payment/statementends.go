package payment

import (
	"slices"

	"coffer/store"
)

// FirstStatedDay returns the first day that a statement of a tenant covers.
func FirstStatedDay(r store.Reader, tenant string) (day Day, isStated bool) {
	for _, s := range statements.Scan(r, store.Text(tenant), nil) {
		return s.FirstDay(), true
	}
	return 0, false
}

// LatestStatements returns the most recent part of the list that Statements returns. It goes back just enough whole days to
// include a final statement in each of the given currencies. If no currency is given, it returns all statements.
func LatestStatements(r store.Reader, tenant string, currencies []string) (latest []Statement) {
	lacking := slices.Clone(currencies)
	for _, s := range statements.ScanIn(store.Descending, r, store.Text(tenant), nil) {
		hasAll := len(currencies) > 0 && len(lacking) == 0
		if hasAll && s.Closing.Day < latest[len(latest)-1].Closing.Day {
			break
		}
		latest = append(latest, s)
		if !s.Interim {
			lacking = slices.DeleteFunc(lacking, func(currency string) bool { return currency == s.Currency })
		}
	}
	slices.Reverse(latest)
	slices.SortStableFunc(latest, compareStatements)
	return latest
}

// Statement returns the statement with balances that first reported the line. A notification or a CSV file has none.
func (l *Line) Statement(r store.Reader) (Statement, bool) {
	whole := l.uncut(r)
	for _, s := range statements.Scan(r, store.Text(l.Tenant), store.CursorBefore(store.Uint64(l.Day))) {
		if slices.ContainsFunc(whole.Mentions, func(m Mention) bool { return m.Source == s.Source }) {
			return s, true
		}
	}
	return Statement{}, false
}
